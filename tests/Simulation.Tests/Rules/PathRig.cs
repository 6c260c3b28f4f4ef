using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Edits;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Tests.Rules;

/// <summary>Walkers among walls. Places are metres from a site, and walkers are numbered from 1.</summary>
internal sealed class PathRig(double siteX = 100, double siteZ = 100)
{
    private const string Structures = """
        { "structures": [
          { "number": 128, "name": "wall", "takes": { "brick": 1 }, "width": 200, "height": 400, "depth": 20, "stacks": 0, "strength": 1 },
          { "number": 129, "name": "fence", "takes": { "brick": 1 }, "width": 200, "height": 180, "depth": 20, "stacks": 0, "strength": 1 }
        ] }
        """;

    private static readonly GameContent Content = GameContent.Standard.Extend(Structures);

    private readonly List<EntityRecord> _structures = [];
    private readonly List<(WorldPosition Start, WorldPosition Goal)> _walkers = [];

    public GameRig Rig { get; private set; } = null!;

    public PathStatus[] Statuses { get; private set; } = [];

    public PathStatus Status => Statuses[0];

    /// <summary>Replaces the call of <see cref="GameContext.WalkTo"/> that each walker makes ten times a second.</summary>
    public Action<GameContext>? Order { get; set; }

    /// <summary>The last structure that was added is passable while this is true.</summary>
    public bool IsGateOpen { get; set; }

    public double? Gravity { get; set; }

    public EntityRecord Walker => Rig.Entities.First(entity => entity.Body.Id.Value == 1);

    public WorldPosition At(double x, double z) => GameRig.Beside(siteX + x, siteZ + z);

    public PathRig WithWalker(double x, double z, WorldPosition goal)
    {
        _walkers.Add((At(x, z), goal));
        return this;
    }

    /// <summary>Adds walls along a line of corners. They are sunk by a metre, so a wall is 3 m high and a fence 0.8 m.</summary>
    public PathRig WithWalls(string type, params (int X, int Z)[] corners)
    {
        foreach (var (from, to) in corners.Zip(corners.Skip(1)))
        {
            var (x, z) = (Math.Sign(to.X - from.X), Math.Sign(to.Z - from.Z));
            for (var metres = 1; metres < Math.Abs(to.X - from.X + to.Z - from.Z); metres += 2)
                With(type, Vertical.Above(At(from.X + x * metres, from.Z + z * metres), -1), yaw: (ushort)(x == 0 ? 16384 : 0));
        }

        return this;
    }

    public PathRig With(string type, WorldPosition foot, ushort yaw)
    {
        var kind = Content.Structures.Single(kind => kind.Name == type);
        var body = BuildRules.Standing(kind, new BodyId(10_000 + (ulong)_structures.Count), foot, yaw);
        _structures.Add(EntityRecord.Built(kind, body, new Structure(new(1))));
        return this;
    }

    public PathRig Start()
    {
        var game = new GameDefinition(new InlineGame(game =>
        {
            game.Content(Content).Planet(planet => planet.Gravity = Gravity ?? planet.Gravity);
            game.Walker(1, "walker").With<Legs>();
            game.Structure("wall").With<Gate>();
            game.Every<Legs>(ticks: 9, Walk);
            game.Every<Gate>(ticks: 9, (c, ref _) => c.IsSolid = !IsGateOpen || c.Self.Id.Value != _structures[^1].Body.Id.Value);
        }));
        Statuses = new PathStatus[_walkers.Count];
        Rig = new GameRig(game, [.. _walkers.Select((one, i) => GameRig.Entity(game, "walker", (ulong)i + 1, one.Start)), .. _structures]);
        Rig.Join(At(20, -20));
        return this;
    }

    /// <summary>Digs a trench 5 m deep and 5 m wide.</summary>
    public void Dig(double fromX, double toX, double z)
    {
        var gained = default(MaterialAmounts);
        for (var depth = 0.0; depth <= 2.5; depth += 1.25)
        {
            var (from, to) = (Vertical.Above(At(fromX, z), -depth), Vertical.Above(At(toX, z), -depth));
            Assert.True(TerrainBrush.TryCapsule(from, to, 5 * WorldPosition.UnitsPerMetre / 2, out var brush));
            TerrainEdits.Dig(Rig.Owner.Terrain.Field, brush, strength: 255, ref gained);
        }
    }

    public void RunUntil(PathStatus status, int seconds, Action? check = null) => Rig.RunUntil(
        () =>
        {
            check?.Invoke();
            return Status == status;
        },
        seconds);

    public void RunSeconds(int seconds) => Rig.Run(seconds * ProtocolLimits.TickRate);

    private void Walk(GameContext c, ref Legs _)
    {
        var row = (int)c.Self.Id.Value - 1;
        if (Order is not null)
            Order(c);
        else
            Statuses[row] = c.WalkTo(_walkers[row].Goal, metresPerSecond: 6);
    }

    [Component(1, Seen.Never)]
    private record struct Legs(byte Unused);

    [Component(2, Seen.Never)]
    private record struct Gate(byte Unused);
}
