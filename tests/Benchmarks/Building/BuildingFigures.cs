using System.Diagnostics;
using PlanetarySurvival.Client;
using PlanetarySurvival.Client.Links;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Tests.Links;
using PlanetarySurvival.Simulation.Tests.Pieces;
using PlanetarySurvival.Simulation.Tests.Rules;
using PlanetarySurvival.World.Movement;
using PlanetarySurvival.World.Pieces;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Structures;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Benchmarks.Building;

/// <summary>What pieces cost in one process. Each ratio is between the medians of turns that alternate.</summary>
internal static class BuildingFigures
{
    private const int Second = ProtocolLimits.TickRate;
    private const int Players = 50;
    private const double Place = 150;

    private static readonly GameDefinition Game = new(new InlineGame(game => game.Content(Town.Content)));
    private static readonly PieceGrid Grid = Town.GridAt(GameRig.Planet, Place, Place);

    public static Figure[] Measure() => [.. Steps(), .. Download(), Frames(bases: 0), Frames(bases: 7), .. Ticks()];

    // Each turns to a new heading twice a second, so it walks into walls, along them and through doorways.
    private static PlayerInput Wander(int player, int tick) =>
        new(0, 127, (ushort)((player * 7919 + tick / 45) * 40_503), 0, player % 2 == 0 ? PlayerButtons.Run : PlayerButtons.None);

    private static WorldPosition Indoors(int player) => Grid.Out(new(player % 7 * 4 - 12, player % 5 * 3 + 0.1f, player / 7 * 4 - 12)).ToWorld();

    private static WorldPosition Outdoors(int player) => GameRig.Beside(Place + player % 7 * 4 - 12, Place + player / 7 * 4 - 12);

    private static double[] Medians(int turns, params Func<double>[] sides)
    {
        var times = Array.ConvertAll(sides, _ => new List<double>());
        for (var turn = -turns / 2; turn < turns; turn++)
        {
            foreach (var (i, side) in sides.Index())
            {
                if (side() is var time && turn >= 0)
                    times[i].Add(time);
            }
        }

        return Array.ConvertAll(times, all => all.Order().ElementAt(all.Count / 2));
    }

    private static Figure[] Steps()
    {
        var field = new VoxelField(GameRig.Planet);
        foreach (var row in Town.Rows(Town.Base(Grid)))
            field.LoadDelta(row.Chunk, row.Delta);
        foreach (var chunk in Scenery.ChunksAround(DoubleVector.From(Grid.Origin), 90).Where(chunk => !field.IsAtHand(chunk)))
            field.Install(ChunkVoxels.Generate(field.Planet, chunk));
        var bare = new VoxelField(GameRig.Planet);
        foreach (var chunk in Scenery.ChunksAround(DoubleVector.From(Grid.Origin), 90).Where(chunk => !bare.IsAtHand(chunk)))
            bare.Install(ChunkVoxels.Generate(bare.Planet, chunk));

        var times = Medians(
            turns: 100, Walkers(bare, null, Outdoors), Walkers(field, new Scenery(field, Town.Content, 0), Indoors),
            Walkers(bare, new Scenery(bare, Town.Content, Town.Content.AllPlants), Outdoors));
        return
        [
            new("a step on open ground, us", times[0]),
            new("a step inside five storeys, over that", times[1] / times[0], Max: 4),
            new("a step in a forest, over that", times[2] / times[0]),
        ];
    }

    private static Func<double> Walkers(VoxelField field, Scenery? scenery, Func<int, WorldPosition> placeOf)
    {
        var solids = new SolidStructures { Scenery = scenery };
        var starts = Enumerable.Range(0, Players).Select(i => new PlayerBody { Position = placeOf(i).RelativeTo(Grid.Origin) }).ToArray();
        return () =>
        {
            const int ticks = 4 * Second;
            var (bodies, began) = (starts.ToArray(), Stopwatch.GetTimestamp());
            for (var tick = 0; tick < ticks; tick++)
            {
                for (var i = 0; i < Players; i++)
                    BodyMovement.Move(ref bodies[i], Wander(i, tick), field, solids, Grid.Origin);
            }

            return Stopwatch.GetElapsedTime(began).TotalMicroseconds / (ticks * Players);
        };
    }

    // All bytes on the link in five seconds, beyond those of the same player without the base.
    private static Figure[] Download()
    {
        var (shown, bytes, frame) = Watch(Town.Base(Grid));
        return
        [
            new("pieces of a base of 5,000 shown from 100 m before its wall", shown, Min: Town.PiecesPerBase),
            new("their download, kB", (bytes - Watch([]).Bytes) / 1000.0, Max: 100),
            new("the longest update of their batches, ms", frame),
        ];

        static (int Shown, long Bytes, double Milliseconds) Watch(IEnumerable<Piece> pieces)
        {
            using var rig = new LinkRig(Game);
            foreach (var row in Town.Rows(pieces))
                rig.Servers[0].Simulation.Terrain.TryTake(row.Chunk, row.Stamp, isChange: false, row.Delta);
            var player = rig.Join(GameRig.Beside(Place + 136, Place), NetworkConditions.Named("good"));
            rig.Run(5);
            var (count, longest) = (0, double.MaxValue);
            for (var round = 0; round < 200; round++)
            {
                var (batches, worst) = (new SceneryBatches(player.Client), 0.0);
                do
                {
                    var began = Stopwatch.GetTimestamp();
                    batches.Update();
                    worst = Math.Max(worst, Stopwatch.GetElapsedTime(began).TotalMilliseconds);
                }
                while (!batches.IsComplete);

                longest = Math.Min(longest, worst);
                for (count = 0; batches.TryTake(out var batch);)
                    count += batch.Instances.Length;
            }

            return (count, player.Down.BytesSent, longest);
        }
    }

    // The batches are looked over after each 8 m and each edit, which are the worst frames.
    private static Figure Frames(int bases)
    {
        using var rig = new LinkRig(GameDefinition.Of<Samples.Survival>());
        var grids = Enumerable.Range(0, bases)
            .Select(i => Town.GridAt(GameRig.Planet, 400 + 130 * Math.Cos(i * 0.9), 400 + 130 * Math.Sin(i * 0.9)));
        foreach (var row in Town.Rows(grids.SelectMany(Town.Base)))
            rig.Servers[0].Simulation.Terrain.TryTake(row.Chunk, row.Stamp, isChange: false, row.Delta);
        var player = rig.Join(GameRig.Beside(400, 400), NetworkConditions.Named("good"));
        var (batches, times) = (new SceneryBatches(player.Client), new List<double>());
        player.Commute(30);
        player.AfterFrame = () =>
        {
            var began = Stopwatch.GetTimestamp();
            batches.Update();
            times.Add(Stopwatch.GetElapsedTime(began).TotalMilliseconds);
        };
        rig.Run(60);
        times.Clear();
        rig.Run(60);
        return new($"batches of a walker beside {bases} bases, tenth worst frame, ms", times.OrderDescending().ElementAt(9));
    }

    private static Figure[] Ticks()
    {
        var (town, city) = (Server(bases: 20), Server(bases: 200));
        var times = Medians(turns: 30, Playing(Server(bases: 0)), Playing(town), Playing(city));
        return
        [
            new("pieces in one region", PiecesIn(town), Min: 100_000),
            new("the tick with 50 players and no pieces, us", times[0]),
            new("with those pieces and the players inside, over that", times[1] / times[0], Max: 1.2),
            new("pieces in one region of a larger world", PiecesIn(city)),
            new("the tick there, over that without pieces", times[2] / times[0]),
        ];

        static int PiecesIn(GameRig rig) => rig.Owner.Terrain.Of(RegionId.At(Grid.Origin))
            .Sum(chunk => rig.Owner.Terrain.Field.SceneryOf(chunk)!.Pieces.Length);
    }

    private static GameRig Server(int bases)
    {
        // The rig cannot page terrain in.
        var rows = Town.Rows(Town.Bases(GameRig.Planet, bases, Place, Place));
        var rig = new GameRig(Game, chunks: rows, terrain: new() { EditedChunksKept = 100_000 });
        for (var i = 0; i < Players; i++)
            rig.Owner.ClientMessage(rig.Join(bases > 0 ? Indoors(i) : Outdoors(i)).Connection, [(byte)MessageKind.GroundHeld, 0]);
        return rig;
    }

    private static Func<double> Playing(GameRig rig) => () =>
    {
        var time = TimeSpan.Zero;
        for (var tick = 0; tick < Second; tick++)
        {
            foreach (var (i, player) in rig.Players.Index())
                player.Input = Wander(i, (int)rig.Owner.Context.Tick);
            rig.Run(1);
            time += rig.LastTick.Time;
        }

        return rig.Players.Count(player => player.State.Body.Velocity != default) > Players / 2
            ? time.TotalMicroseconds / Second
            : throw new InvalidOperationException("The players do not walk.");
    };
}
