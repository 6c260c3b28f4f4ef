using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Samples;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Structures;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Simulation.Tests.Rules;

/// <summary>A habitat of player 1 with a locked door, a storage and item drops. Places are metres from the middle of its floor.</summary>
internal sealed class LockedHabitat
{
    public const ulong Walls = 101;
    public const ulong Door = 102;
    public const ulong Storage = 103;
    public const ulong FirstDrop = 104;
    public const int Drops = 4;

    /// <summary>The middle of the front wall.</summary>
    public const float Front = -1.9f;

    private static readonly GameDefinition SurvivalGame = GameDefinition.Of<Survival>();

    private readonly WorldPosition _foot;
    private readonly Quaternion _turn;

    /// <param name="sites">It stands on the first of these that bears it.</param>
    /// <param name="askew">How far the door is from the middle of the doorway, to the right and inwards.</param>
    /// <param name="game">The survival game, or one that adds to it.</param>
    public LockedHabitat(IEnumerable<WorldPosition> sites, Vector2 askew = default, GameDefinition? game = null)
    {
        var field = new VoxelField(GameRig.Planet);
        _foot = sites.First(foot => BuildRules.Check(field, Built(Walls, "habitat", foot).Body) == ActionRefusal.None);
        var walls = Built(Walls, "habitat", _foot);
        _turn = walls.Body.Rotation.AsQuaternion();
        var door = Built(Door, "door", Ground(askew.X, Front + askew.Y));
        WorldPosition[] spots = [Ground(-0.65f, -1.5f), Ground(0.65f, -1.5f), Ground(-1.7f, 1.7f), Ground(1.7f, 0)];
        Rig = new GameRig(game ?? SurvivalGame,
        [
            walls, door with { Components = new([6, 1, (byte)DoorState.Locked]) }, Built(Storage, "storage", Ground(0, 0)),
            .. spots.Select((spot, i) => EntityRecord.AtRest(new(FirstDrop + (ulong)i), Material.Sand, 1, Vertical.Above(spot, 0.1))),
        ]);
        Owner = Rig.Join(Ground(0, 1.2f));
        Stranger = Rig.Join(Ground(0, -5), items: [("stone", 4096), ("soil", 64), ("brick", 64), ("bandage", 8)]);
    }

    public GameRig Rig { get; }

    public RigPlayer Owner { get; }

    public RigPlayer Stranger { get; set; }

    public IEnumerable<ulong> BodiesInside => Rig.Entities.Where(entity => entity.HasBody && IsInside(entity.Centre))
        .Select(entity => entity.Body.Id.Value).Where(id => id != Door).Order();

    public static EntityRecord Built(ulong id, string name, WorldPosition foot, ulong owner = 1)
    {
        var kind = SurvivalGame.Content.Structures.Single(kind => kind.Name == name);
        return EntityRecord.Built(kind, BuildRules.Standing(kind, new BodyId(id), foot, yaw: 0), new Structure(new PlayerId(owner)));
    }

    public WorldPosition At(float x, float y, float z) => WorldPosition.From(_foot, Vector3.Transform(new Vector3(x, y, z), _turn));

    public WorldPosition Ground(float x, float z) => GameRig.Planet.Surface(At(x, 0, z));

    public Vector3 Local(WorldPosition place) => Vector3.Transform(place.RelativeTo(_foot), Quaternion.Conjugate(_turn));

    /// <summary>Within the inner faces of the walls.</summary>
    public bool IsInside(WorldPosition place) => Local(place) is { X: > -1.8f and < 1.8f, Y: > -0.9f and < 2.8f, Z: > -1.8f and < 1.8f };
}
