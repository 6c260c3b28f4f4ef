using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.Simulation.Rules;

/// <summary>
/// Runs the game's rules of population for the cells around players (rule G9). A cell belongs to the region around its centre, which logs
/// the visit in one frame with what the handler creates.
/// </summary>
internal sealed class Population(TickContext context, OwnedRegions regions, Surroundings surroundings, IReadOnlySet<string> handlersOff)
{
    /// <summary>Less than the edge of any cell, so that none is stepped over.</summary>
    private const double StepMetres = 40;
    private const int Steps = 3;

    /// <summary>A player who flies higher above a cell, or is further below it, does not visit it.</summary>
    private const double VisitMetres = 220;

    private const uint TicksPerRound = ProtocolLimits.TickRate;
    private const uint RetryTicks = 60 * ProtocolLimits.TickRate;

    /// <summary>The handlers, and the searches for a cell's ground, in one tick.</summary>
    private const int WorkMax = 2;

    private const int KnownMax = 16_384;

    private readonly Dictionary<CellId, Cell> _known = [];
    private readonly Dictionary<(CellId Id, byte Rule), uint> _retryTicks = [];
    private readonly Queue<(CellId Id, WorldPosition Visitor)> _near = new();
    private readonly HashSet<(CellId Id, int Height)> _homes = [];
    private readonly HashSet<CellId> _listed = [];
    private uint _roundTick;

    public void Step(GameDefinition game, Messages messages)
    {
        var rules = game.HandlersOf(PlayerEvent.FirstVisit);
        if (rules.IsEmpty)
            return;

        // A round ends before the next begins, so a fast traveller cannot keep others waiting.
        if (_near.Count == 0 && context.Tick >= _roundTick)
            BeginRound();
        for (var work = 0; work < WorkMax && _near.TryPeek(out var next);)
        {
            if (!_known.TryGetValue(next.Id, out var cell))
            {
                _known[next.Id] = Locate(next.Id);
                work++;
            }
            else if (IsVisited(cell, next.Visitor) && TryRunOne(cell, rules, messages))
            {
                work++;
            }
            else
            {
                _near.Dequeue();
            }
        }
    }

    private void BeginRound()
    {
        _roundTick = context.Tick + TicksPerRound;
        _homes.Clear();
        _listed.Clear();
        if (_known.Count > KnownMax)
            _known.Clear();
        foreach (var (key, tick) in _retryTicks)
        {
            if (context.Tick >= tick)
                _retryTicks.Remove(key);
        }

        foreach (var player in surroundings.Players)
        {
            var place = DoubleVector.From(player.Place);
            if (!_homes.Add((IdAt(place), (int)(player.Place.MetresFromCentre / StepMetres))))
                continue;

            var frame = new SurfaceFrame(place);
            for (var i = 0; i < (2 * Steps + 1) * (2 * Steps + 1); i++)
            {
                var (right, forward) = (i % (2 * Steps + 1) - Steps, i / (2 * Steps + 1) - Steps);
                var id = IdAt(place + (frame.Right * right + frame.Forward * forward) * StepMetres);
                if (_listed.Add(id))
                    _near.Enqueue((id, player.Place));
            }
        }
    }

    // A cell is listed once, with the first player above or below it, who may be too far from the ground.
    private bool IsVisited(in Cell cell, WorldPosition first)
    {
        var players = surroundings.Players;
        var isVisited = cell.Centre.DistanceMetres(first) <= VisitMetres;
        for (var i = 0; i < players.Count && !isVisited; i++)
            isVisited = cell.Centre.DistanceMetres(players[i].Place) <= VisitMetres;
        return isVisited;
    }

    // False if nothing is left to do for the cell in this round.
    private bool TryRunOne(in Cell cell, ReadOnlySpan<Handler> rules, Messages messages)
    {
        if (regions.Around(RegionId.At(cell.Centre, RegionId.LevelMax)) is not { IsAuthoritative: true } region)
            return false;

        foreach (var rule in rules)
        {
            if (VisitedCells.Has(region.Bodiless.Visits, cell, rule.Number) || handlersOff.Contains(rule.Name) ||
                _retryTicks.ContainsKey((cell.Id, rule.Number)))
                continue;

            var visits = VisitedCells.With(region.Bodiless.Visits, cell, rule.Number);
            var trigger = new Trigger { Event = PlayerEvent.FirstVisit, Cell = cell };
            var refusal = messages.Transaction!.Run(region, EntityRecord.Bodiless(visits.Id, visits.Place), [rule], trigger);
            if (refusal != ActionRefusal.None)
                _retryTicks[(cell.Id, rule.Number)] = context.Tick + (refusal == ActionRefusal.TooSoon ? 0 : RetryTicks);
            else
                region.Bodiless.Put(visits);
            messages.Flush();
            return true;
        }

        return false;
    }

    private CellId IdAt(DoubleVector place) => CellId.At(place, context.Planet.RadiusMetres);

    private Cell Locate(CellId id)
    {
        var middle = id.Direction(0.5, 0.5) * context.Planet.RadiusMetres;
        return new Cell
        {
            Id = id,
            Centre = context.Planet.Surface(WorldPosition.FromMetres(middle.X, middle.Y, middle.Z)),
            HasSpawnPoint = context.Options.SpawnPositions().DefaultIfEmpty(WorldPosition.FromMetres(0, context.Planet.RadiusMetres, 0))
                .Any(point => IdAt(DoubleVector.From(point).NormalizedOr(new(0, 1, 0)) * context.Planet.RadiusMetres) == id),
        };
    }
}
