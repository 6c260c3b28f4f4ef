using Godot;
using PlanetarySurvival.Client;

/// <summary>Shows the other players as heads with name tags. Its child nodes are reused from frame to frame.</summary>
public partial class Avatars : Node3D
{
    [Export] public Mesh HeadMesh = null!;

    private MultiMeshInstance3D? _crowd;

    public void Draw(GameClient client)
    {
        DrawCrowd(client.Crowd);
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

    // The far tier can have a thousand players, so one instanced mesh draws them all.
    private void DrawCrowd(System.ReadOnlySpan<AvatarView> crowd)
    {
        if (_crowd is null)
        {
            _crowd = new() { Multimesh = new MultiMesh { Mesh = HeadMesh, TransformFormat = MultiMesh.TransformFormatEnum.Transform3D } };
            AddChild(_crowd, @internal: InternalMode.Back);
        }

        var heads = _crowd.Multimesh;
        if (heads.InstanceCount < crowd.Length)
            heads.InstanceCount = 2 * crowd.Length;
        heads.VisibleInstanceCount = crowd.Length;
        for (var i = 0; i < crowd.Length; i++)
            heads.SetInstanceTransform(i, GlobalTransform.AffineInverse() * crowd[i].Head.ToGodot());
    }
}
