using PlanetarySurvival.Client.Streams;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Client;

// Voice, and the game's other streams.
public sealed partial class GameClient
{
    private readonly SpokenStreams _spoken;
    private readonly HeardStreams _heard;

    /// <summary>
    /// Sends a frame of a stream to the players nearby, with the next inputs. Send frames at the stream's rate, or pause. They may be lost.
    /// </summary>
    /// <param name="stream">The number of one of the game's streams; see <see cref="GameBuilder.Stream"/>.</param>
    /// <param name="frame">At least one byte, such as 20 ms of Opus. It is copied.</param>
    /// <returns>
    /// False if the frame is dropped, and counted in <see cref="ClientStatistics.StreamFramesDropped"/>: it is too large, it exceeds the
    /// stream's rates, or the player is not in the game now.
    /// </returns>
    /// <exception cref="InvalidOperationException">The client has no game, or the game has no such stream.</exception>
    public bool SendStreamFrame(int stream, ReadOnlySpan<byte> frame)
    {
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        if (frame.IsEmpty)
            throw new ArgumentException("A frame must have at least one byte. To pause, send nothing.", nameof(frame));

        var game = RequiredGame();
        var declared = game.StreamOf(stream) ?? throw new InvalidOperationException($"{game.Name} declares no stream {stream}.");
        var isTaken = State is ClientState.Playing or ClientState.Waiting && _spoken.TryAdd(declared, frame, _clock.Peek());
        Statistics.StreamFramesDropped += isTaken ? 0 : 1;
        return isTaken;
    }

    /// <summary>
    /// Takes the next frame of another player's stream whose time has come. Call it after each update until it returns false, and play
    /// what it gives at once. Each speaker's frames come in order and at the stream's rate, because a jitter buffer has delayed them.
    /// </summary>
    public bool TryTakeStreamFrame(out StreamFrame frame)
    {
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        return _heard.TryTake(_clock.Now, out frame);
    }
}
