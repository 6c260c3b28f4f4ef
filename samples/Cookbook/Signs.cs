using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Samples.Cookbook;

/// <summary>What a sign says, and who wrote it when. Clients must show it as plain text, never as markup.</summary>
[Component(7, Seen.Nearby)]
public record struct Inscription(ShortText Text, EntityId Author, long WrittenAt);

/// <summary>The player writes on the sign that is the action's target. The server has checked the text, and any mute.</summary>
[Action(4)]
public record struct Write(ShortText Text);

[Message(5, MayExpire = true)]
public record struct Inscribe(ShortText Text, long WrittenAt);

/// <summary>A sign's builder and the builder's friends write on it.</summary>
public static class Signs
{
    public static void Define(GameBuilder game)
    {
        game.Structure("sign").With<Inscription>();
        game.OnAction<Write>(Dictate);
        game.OnMessage<Inscribe, Inscription>(Paint);
    }

    private static void Dictate(GameContext c, Write write)
    {
        if (c.Read<Inscription>(c.Target) is null)
            c.Refuse(ActionRefusal.Impossible);
        else if (!c.HasAccess(c.Target))
            c.Refuse(ActionRefusal.NotOwner);
        else
            c.Send(c.Target, new Inscribe(write.Text, c.Now));
    }

    // Messages can overtake each other.
    private static void Paint(GameContext c, Inscribe inscribe, ref Inscription sign)
    {
        if (inscribe.WrittenAt < sign.WrittenAt)
            return;

        sign = new Inscription(inscribe.Text, c.Sender, inscribe.WrittenAt);
        c.Log($"{c.Sender} wrote: {inscribe.Text}");
    }
}
