using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Game;

// What players send to each other without any rule.
public sealed partial class GameBuilder
{
    internal List<GameStream> Streams { get; } = [];

    /// <summary>
    /// Declares a stream, such as voice. The mesh relays each player's frames to the players nearby, also across borders. It never looks
    /// into them, stores them or repeats a lost one. A stream can be added, changed or removed in any build.
    /// </summary>
    /// <param name="number">1 to 4. Clients name it with each frame.</param>
    /// <param name="bytesPerSecond">
    /// What one speaker may send, up to 8,000. A frame may have twice the mean size, and at most 255 bytes. Each speaker takes this much of
    /// a listener's bandwidth, so a higher rate means fewer speakers.
    /// </param>
    /// <param name="metres">The range from feet to feet, up to 100.</param>
    /// <param name="nearest">How many speakers a listener gets at most, 1 to 16.</param>
    /// <param name="kind">Whether mutes and blocks apply.</param>
    /// <param name="framesPerSecond">1 to 90. A speaker sends at this rate, or pauses. The default is for frames of 20 ms.</param>
    public GameBuilder Stream(
        int number, int bytesPerSecond, float metres, int nearest, StreamKind kind = StreamKind.Voice, int framesPerSecond = 50)
    {
        if (number is < 1 or > ProtocolLimits.StreamsMax || Streams.Exists(other => other.Number == number))
            throw new InvalidOperationException(
                $"A stream has the number {number}: expected 1 to {ProtocolLimits.StreamsMax}, and each only once.");

        Check(nameof(framesPerSecond), framesPerSecond, 1, ProtocolLimits.TickRate);
        var bytesMax = Math.Min(GameStream.BytesPerSecondMax, framesPerSecond * ProtocolLimits.StreamFrameBytesMax);
        Check(nameof(bytesPerSecond), bytesPerSecond, framesPerSecond, bytesMax);
        Check(nameof(metres), metres, 1, GameStream.MetresMax);
        Check(nameof(nearest), nearest, 1, ProtocolLimits.SpeakersMax);
        Check(nameof(kind), (int)kind, (int)StreamKind.Voice, (int)StreamKind.Tracking);
        Streams.Add(new GameStream((byte)number, bytesPerSecond, metres, nearest, kind, framesPerSecond));
        return this;

        void Check(string name, float value, int min, int max)
        {
            if (!(value >= min && value <= max))
                throw new InvalidOperationException(
                    FormattableString.Invariant($"Stream {number} has {name} {value}: expected {min} to {max}."));
        }
    }
}
