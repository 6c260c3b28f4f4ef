using Godot;
using PlanetarySurvival.Client;

/// <summary>Shows the other players as heads with name tags. Its child nodes are reused from frame to frame.</summary>
public partial class Avatars : Node3D
{
    [Export] public Mesh HeadMesh = null!;

    public void Draw(GameClient client)
    {
        var others = client.Others;
        while (GetChildCount() < others.Length)
        {
            var head = new MeshInstance3D { Mesh = HeadMesh };
            head.AddChild(new Label3D { Position = new Vector3(0, 0.35f, 0), Billboard = BaseMaterial3D.BillboardModeEnum.Enabled });
            AddChild(head);
        }

        for (var i = 0; i < GetChildCount(); i++)
        {
            var head = GetChild<Node3D>(i);
            head.Visible = i < others.Length;
            if (i < others.Length)
                (head.GlobalTransform, head.GetChild<Label3D>(0).Text) = (others[i].Head.ToGodot(), client.NameOf(others[i].Id) ?? "");
        }
    }
}
