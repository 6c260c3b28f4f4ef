using System.Numerics;
using PlanetarySurvival.Bots.Light;
using PlanetarySurvival.Bots.Reports;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Bots.Truth;

/// <summary>
/// How far from their present places the SDK bots draw the light bots. Unlike <see cref="Eyes"/>, it counts a delay as an error.
/// </summary>
internal sealed class Sightings
{
    private const float NearMetres = 5;

    /// <summary>A picture is sampled, because there can be a thousand players in it. Those who are near always count.</summary>
    private const int SampleEvery = 7;

    private readonly Distribution _head = new();
    private readonly Distribution _nearHead = new();
    private readonly Distribution _nearHand = new();

    /// <param name="client">It has just drawn a picture, whose origin is the north pole.</param>
    /// <param name="bots">The light bots that play.</param>
    public void Look(GameClient client, Dictionary<PlayerId, LightBot> bots)
    {
        Look(client.Others, client.Feet, bots);
        Look(client.Crowd, client.Feet, bots);
    }

    public void Clear()
    {
        _head.Clear();
        _nearHead.Clear();
        _nearHand.Clear();
    }

    public SightReport Report() => new(_head.ToQuantiles(), _nearHead.ToQuantiles(), _nearHand.ToQuantiles());

    private void Look(ReadOnlySpan<AvatarView> shown, Vector3 feet, Dictionary<PlayerId, LightBot> bots)
    {
        foreach (ref readonly var seen in shown)
        {
            var isSample = Random.Shared.Next(SampleEvery) == 0;
            var isNear = Vector3.Distance(seen.Body.Position, feet) <= NearMetres;
            if (!(isSample || isNear) || bots.GetValueOrDefault(seen.Id)?.Avatar is not { } truth)
                continue;

            var head = Vector3.Distance(seen.Head.Position, truth.Head.Position);
            if (isSample)
                _head.Add(head);
            if (!isNear)
                continue;

            _nearHead.Add(head);
            _nearHand.Add(Vector3.Distance(seen.Left.Position, truth.Left.Position));
            _nearHand.Add(Vector3.Distance(seen.Right.Position, truth.Right.Position));
        }
    }
}
