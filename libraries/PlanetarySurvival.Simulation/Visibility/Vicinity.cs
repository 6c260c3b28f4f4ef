using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.Simulation.Visibility;

/// <summary>
/// The space around this server's players and ghosts. It has a margin and therefore rarely changes, so that stages can keep a list of what
/// is in it, and a tick does not depend on how much lies elsewhere.
/// </summary>
internal sealed class Vicinity(PlayerRoster players, GhostExchange ghosts)
{
    /// <summary>How far a player may be from its anchor. Players within half of that share one.</summary>
    private const int SlackMetres = 32;

    /// <summary>More than a body moves within one <see cref="RegionEntities.Arrangement"/>.</summary>
    private const int DriftMetres = 12;

    private const int EyesMetres = 5;
    private const long RadiusMetres = Scene.ForgetSteps / GridPlace.StepsPerMetre + EyesMetres + SlackMetres + DriftMetres;

    private readonly Dictionary<PlayerId, WorldPosition> _anchorOf = [];
    private readonly List<WorldPosition> _anchors = [];

    /// <summary>Rises when the space changes.</summary>
    public uint Version { get; private set; }

    /// <summary>True for all that a client can see, as of the last <see cref="Update"/>.</summary>
    public bool Contains(WorldPosition place) => AnchorNear(place, RadiusMetres) is not null;

    public bool MayHavePlayer(WorldPosition place, double metres) => AnchorNear(place, (long)metres + 1 + SlackMetres) is not null;

    public bool Touches(RegionId region)
    {
        foreach (var anchor in _anchors)
        {
            if (region.DistanceMetres(anchor) <= RadiusMetres + BodyWorld.MarginMetres)
                return true;
        }

        return false;
    }

    public void Update()
    {
        var hasStrayed = false;
        foreach (var player in players.All)
            hasStrayed |= !player.HasLeft && HasStrayed(player.Id, player.Place);
        foreach (var ghost in ghosts.Ghosts)
            hasStrayed |= IsOnlyGhost(ghost.Id) && HasStrayed(ghost.Id, ghost.Place);
        if (!hasStrayed)
            return;

        Version++;
        _anchorOf.Clear();
        _anchors.Clear();
        foreach (var ghost in ghosts.Ghosts)
            Anchor(ghost.Id, ghost.Place);
        foreach (var player in players.All)
        {
            if (!player.HasLeft)
                Anchor(player.Id, player.Place);
        }

        _anchors.EnsureCapacity(_anchorOf.Count);
    }

    private bool IsOnlyGhost(PlayerId id) => players.Find(id) is not { HasLeft: false };

    private bool HasStrayed(PlayerId id, WorldPosition place) =>
        !_anchorOf.TryGetValue(id, out var anchor) || anchor.DistanceMetres(place) > SlackMetres;

    private void Anchor(PlayerId id, WorldPosition place)
    {
        var shared = AnchorNear(place, SlackMetres / 2);
        _anchorOf[id] = shared ?? place;
        if (shared is null)
            _anchors.Add(place);
    }

    private WorldPosition? AnchorNear(WorldPosition place, long metres)
    {
        foreach (var anchor in _anchors)
        {
            if (Math.Abs(anchor.X - place.X) <= metres * WorldPosition.UnitsPerMetre && anchor.DistanceMetres(place) <= metres)
                return anchor;
        }

        return null;
    }
}
