using System.Numerics;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Play;

/// <summary>Carries Opus frames between the page, which has the codec, and the game's voice stream.</summary>
internal static class Voices
{
    /// <summary>The least that Opus takes.</summary>
    private const int BytesPerSecondMin = 750;

    /// <summary>The game's first voice stream that suits Opus, with frames of 20 or 40 ms; null if it has none.</summary>
    public static GameStream? StreamOf(GameDefinition game) => Array.Find(
        game.Streams, stream => stream is { Kind: StreamKind.Voice, FramesPerSecond: 25 or 50, BytesPerSecond: >= BytesPerSecondMin });

    /// <summary>Posts the frames that are due. The page shows no other stream.</summary>
    public static void Post(GameClient client, GameStream? voice, Action<object> post)
    {
        while (client.TryTakeStreamFrame(out var frame))
        {
            if (frame.Stream != voice?.Number)
                continue;

            var head = HeadOf(frame.Speaker, client.Others) ?? HeadOf(frame.Speaker, client.Crowd);
            var name = client.NameOf(frame.Speaker);
            post(new { Type = "voice", Player = $"{frame.Speaker}", Name = name, Head = head, Frame = frame.Bytes.ToArray() });
        }
    }

    private static Vector3? HeadOf(PlayerId player, ReadOnlySpan<AvatarView> avatars)
    {
        foreach (ref readonly var avatar in avatars)
        {
            if (avatar.Id == player)
                return avatar.Head.Position;
        }

        return null;
    }
}
