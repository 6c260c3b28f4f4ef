using System.Numerics;

namespace PlanetarySurvival.Client.Views;

/// <summary>Where the player is drawn: the prediction is exact and may jump when a server corrects it; what is drawn glides there.</summary>
internal sealed class OwnView
{
    private Vector3 _stepped;
    private Glide _glide;

    /// <summary>How far the drawn player is from the predicted one.</summary>
    public float Metres => _glide.Metres;

    /// <summary>By how much the last step moved the player.</summary>
    public void Step(Vector3 metres) => _stepped = metres;

    /// <summary>A server corrected the player.</summary>
    public void Correct(Vector3 metres)
    {
        if (metres.Length() > Glide.MetresMax)
            Cut();
        else if (metres != Vector3.Zero)
            _glide.Begin(new Placement(-metres, Quaternion.Identity), Placement.None);
    }

    /// <summary>The player was teleported, and is drawn at the new place at once.</summary>
    public void Cut() => _glide = default;

    /// <summary>Where the feet are drawn.</summary>
    /// <param name="feet">Where they are after the last step.</param>
    /// <param name="part">How much of the time between two steps has passed since.</param>
    /// <param name="passed">Ticks since the last call.</param>
    public Vector3 Place(Vector3 feet, float part, double passed) =>
        _glide.Apply(new Placement(feet - _stepped * (1 - part), Quaternion.Identity), passed).Position;
}
