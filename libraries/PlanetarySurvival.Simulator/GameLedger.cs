using System.Runtime.InteropServices;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Rules;
using PlanetarySurvival.World.Edits;

namespace PlanetarySurvival.Simulator;

/// <summary>
/// Checks that messages and entities add up, and tells <see cref="Matter"/> what handlers have created and destroyed. A handler's effects can be rolled back by
/// a crash, so they are not counted from outside: each region sums them up in a hidden entity, which is logged in the same frame and shares their fate.
/// </summary>
internal sealed class GameLedger(WholeMesh mesh, MeshSimulator game)
{
    public const string BrokenInvariant = "a state in which it is not true that";

    private const ushort TallyType = ushort.MaxValue;

    private static readonly EntityType Tally = new(TallyType, "tally", EntityMotion.Static, BodyShape.Sphere(1));

    public static string FigureOf(string goal) => $"seeds in which {goal}";

    public static bool IsGameEntity(EntityRecord entity) => entity is { IsOfGame: true, Type: not TallyType };

    public static void Note(OwnedRegion region, in GameEffects effects, GameDefinition game)
    {
        var id = BodyIds.Mix(region.Id.Packed, region.Epoch, ulong.MaxValue);
        if (region.Entities.Game.Find(id) is null)
        {
            var half = region.Id.EdgeMetres * (long)WorldPosition.UnitsPerMetre / 2;
            region.Entities.Restore(EntityRecord.Spawned(id, Tally, region.Origin.Offset(half, half, half)));
        }

        var entity = region.Entities.Game.Find(id)!;
        var sums = Read(entity.Record.Components);
        var (given, taken) = (game.Content.MaterialsOf(effects.Given), game.Content.MaterialsOf(effects.Taken));
        sums.Sent += effects.Sent;
        sums.Delivered += effects.Delivered;
        sums.Undelivered += effects.Undelivered;
        sums.Spawned += effects.Spawned;
        sums.Despawned += effects.Despawned;
        for (var i = 0; i < MaterialAmounts.MaterialsMax; i++)
            sums.Created[i] += given[i] - taken[i];

        var bytes = MemoryMarshal.AsBytes(new Span<Sums>(ref sums));
        entity.Record = entity.Record with { Components = new EntityComponents([byte.MaxValue, (byte)bytes.Length, .. bytes]) };
        region.Entities.LogUpdate(entity);
    }

    /// <summary>Subtracts what handlers have created from the materials. Returns how many messages and entities there are too many.</summary>
    public (long Messages, long Entities) Balance(Census census, ref MaterialAmounts materials)
    {
        var messages = (long)census.PendingMessages;
        var entities = (long)census.Entities.Count(IsGameEntity) - game.Entities.Count;
        foreach (var sums in Tallies(census))
        {
            messages += sums.Delivered + sums.Undelivered - sums.Sent;
            entities += sums.Despawned - sums.Spawned;
            for (var i = 0; i < MaterialAmounts.MaterialsMax; i++)
                materials[i] -= sums.Created[i];
        }

        return (messages, entities);
    }

    /// <summary>Checks the game's own conditions. A forfeit may have broken them for good.</summary>
    public void Check(Census census, string who)
    {
        foreach (var (name, _) in game.Invariants.Where(invariant => !mesh.Figures.ContainsKey("forfeits") && !invariant.Holds(census)))
            mesh.Observer.Lost($"G1: {who} {BrokenInvariant} {name}");
        foreach (var (name, _) in game.Goals.Where(goal => !mesh.Figures.ContainsKey(FigureOf(goal.Name)) && goal.Holds(census)))
            mesh.Count(FigureOf(name));
    }

    /// <summary>Notes the totals of a run that has ended.</summary>
    public void Report(Census census)
    {
        var all = Tallies(census).ToArray();
        mesh.Figures["messages delivered"] = all.Sum(sums => sums.Delivered);
        mesh.Figures["messages undelivered"] = all.Sum(sums => sums.Undelivered);
        mesh.Figures["entities spawned"] = all.Sum(sums => sums.Spawned);
        mesh.Figures["entities despawned"] = all.Sum(sums => sums.Despawned);
    }

    private static IEnumerable<Sums> Tallies(Census census) =>
        census.Entities.Where(entity => entity is { Type: TallyType, HasBody: true }).Select(entity => Read(entity.Components));

    private static Sums Read(EntityComponents tally) => tally.Bytes.IsEmpty ? default : MemoryMarshal.Read<Sums>(tally.Bytes[ComponentBlock.HeaderSize..]);

    private struct Sums
    {
        public MaterialAmounts Created;
        public int Sent;
        public int Delivered;
        public int Undelivered;
        public int Spawned;
        public int Despawned;
    }
}
