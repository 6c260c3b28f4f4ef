using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Game;

/// <summary>What a stream carries.</summary>
public enum StreamKind
{
    /// <summary>Nobody gets it from a muted player, and a player does not get it from those that it has blocked.</summary>
    Voice = 0,

    /// <summary>Such as a body or a face. Mutes and blocks do not apply. When bandwidth is short, it gives way to voice.</summary>
    Tracking = 1,
}

/// <summary>See <see cref="GameBuilder.Stream"/>.</summary>
internal sealed record GameStream(byte Number, int BytesPerSecond, float Metres, int Nearest, StreamKind Kind, int FramesPerSecond)
{
    /// <summary>One such speaker fits into a client's default budget.</summary>
    public const int BytesPerSecondMax = 8000;

    /// <summary>A client is shown its speakers, also those beyond a border.</summary>
    public const int MetresMax = Contracts.Space.RegionId.BorderZoneMetres;

    /// <summary>A frame that has waited so long for room on a link is dropped: it would come too late to be played.</summary>
    public const double WaitSecondsMax = 0.2;

    public int FrameBytesMax => Math.Min(2 * BytesPerSecond / FramesPerSecond, ProtocolLimits.StreamFrameBytesMax);

    public static GameStream? Find(GameStream[] streams, int number)
    {
        foreach (var stream in streams)
        {
            if (stream.Number == number)
                return stream;
        }

        return null;
    }
}

/// <summary>Holds one speaker to the rates of a stream, with a token bucket for frames and one for bytes.</summary>
/// <param name="stream">The stream.</param>
/// <param name="burstSeconds">The frames of this time may come at once.</param>
internal struct StreamAllowance(GameStream stream, double burstSeconds)
{
    /// <summary>A sound card's clock is not exact, and neither is a codec's bit rate.</summary>
    private const double Tolerance = 1.1;

    // The times up to which the frames so far have used each rate.
    private double _framesUntil;
    private double _bytesUntil;

    /// <param name="bytes">Of the frame.</param>
    /// <param name="now">In seconds.</param>
    public bool TryTake(int bytes, double now)
    {
        if (Math.Max(_framesUntil, _bytesUntil) > now + burstSeconds)
            return false;

        _framesUntil = Math.Max(_framesUntil, now) + 1 / (Tolerance * stream.FramesPerSecond);
        _bytesUntil = Math.Max(_bytesUntil, now) + bytes / (Tolerance * stream.BytesPerSecond);
        return true;
    }
}
