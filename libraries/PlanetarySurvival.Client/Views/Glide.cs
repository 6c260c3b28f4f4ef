using System.Numerics;

namespace PlanetarySurvival.Client.Views;

/// <summary>Hides a jump: what was shown before it fades into what is right after it, to a third in a tenth of a second.</summary>
internal struct Glide
{
    /// <summary>A longer jump is a teleport, and is shown as one.</summary>
    public const float MetresMax = 5;

    private const double FadeTicks = 9;

    private Vector3 _metres;
    private Quaternion? _turn;

    /// <summary>How far what is shown is from what is right.</summary>
    public readonly float Metres => _metres.Length();

    /// <summary>What is right has changed; what is shown shall not.</summary>
    public void Begin(in Placement before, in Placement after)
    {
        _metres += before.Position - after.Position;
        _turn = Quaternion.Normalize((_turn ?? Quaternion.Identity) * before.Rotation * Quaternion.Conjugate(after.Rotation));
    }

    /// <summary>What is to be shown for what is right.</summary>
    /// <param name="right">The placement.</param>
    /// <param name="passed">Ticks since the last call.</param>
    public Placement Apply(in Placement right, double passed) => _turn is null ? right : Fade(right, (float)Math.Exp(-passed / FadeTicks));

    /// <summary>The same as <see cref="Apply"/>, with the share of the difference that is left.</summary>
    public Placement Fade(in Placement right, float left)
    {
        if (_turn is not { } turn)
            return right;

        _metres *= left;
        turn = Quaternion.Lerp(Quaternion.Identity, turn, left);
        _turn = turn;

        // Denormal numbers would follow, which are slow.
        if (_metres.LengthSquared() + turn.X * turn.X + turn.Y * turn.Y + turn.Z * turn.Z < 1e-12f)
            this = default;

        return new Placement(right.Position + _metres, Quaternion.Normalize(turn * right.Rotation));
    }
}
