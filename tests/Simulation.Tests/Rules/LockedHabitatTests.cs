using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Samples;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Testing;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Tests.Rules;

/// <summary>Nothing outside a closed habitat gets in or takes anything out without destroying part of it.</summary>
public sealed class LockedHabitatTests
{
    private const int Second = Survival.Second;

    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, Soak.IsOn ? 150 : 6)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public void Whatever_a_stranger_does_nothing_gets_in_or_out(int seed)
    {
        var dice = new Random(seed);
        var sites = Enumerable.Range(0, 1000).Select(_ => GameRig.Beside(Between(50, 900), Between(200, 900)))
            .Where(site => site.MetresFromCentre > GameRig.Planet.WaterMetres + 3);
        var home = new LockedHabitat(sites, new Vector2(Between(-0.09f, 0.09f), Between(-0.3f, 0.2f)));
        var (rig, inside, ownDoor) = (home.Rig, home.BodiesInside.ToArray(), 0ul);
        for (var move = 0; move < 60; move++)
        {
            var stranger = home.Stranger;
            stranger.State.Game.Components = [];
            var start = dice.Next(2) == 0 ? home.Ground(Between(-1.2f, 1.2f), Between(-3.5f, -2.7f)) : Around(Between(2.5f, 3));
            stranger.Put(start);
            var yaw = (ushort)(int)((Math.Atan2(-home.Local(start).X, -home.Local(start).Z) + Between(-0.4f, 0.4f)) / Math.Tau * 65536);
            var kind = dice.Next(10);
            stranger.Input = new PlayerInput(0, (sbyte)(kind == 0 ? 0 : 127), yaw, 0, (PlayerButtons)dice.Next(kind == 0 ? 1 : 16));
            rig.Run(10);
            Act(stranger, kind, home.At(Between(-3, 3), Between(-3, 2), Between(-3, 3)));
            rig.Run(10);

            var at = $"seed {seed}, move {move} of kind {kind}";
            Assert.False(home.IsInside(Vertical.Above(home.Stranger.Place, 0.9)), $"{at}: the stranger is inside");
            Assert.False(home.BodiesInside.Except(inside).Any(), $"{at}: something has got in");
            Assert.True(home.Owner.Own<Health>().Damage == 0 && home.Owner["stone"] == 0, $"{at}: the owner was reached");
            Assert.Equal(inside.Length, rig.Entities.Count(entity => inside.Contains(entity.Body.Id.Value) && entity.Blows == 0 &&
                Vector3.Abs(home.Local(entity.Centre)) is { X: < 1.95f, Z: < 1.95f }));
        }

        float Between(float least, float most) => least + dice.NextSingle() * (most - least);

        WorldPosition Around(float far) => dice.Next(3) is var side && side == 2
            ? home.Ground(Between(-far, far), far)
            : home.Ground(side == 0 ? far : -far, Between(-far, far));

        void Act(RigPlayer stranger, int kind, WorldPosition spot)
        {
            var named = LockedHabitat.Walls + (ulong)dice.Next(3);
            switch (kind)
            {
                case 0:
                    stranger.Do(PlayerActionKind.Dismantle, ownDoor);
                    ownDoor = stranger.Do(PlayerActionKind.Build, 128, home.Ground(Between(-1, 1), Between(-2.8f, -2))).Body;
                    break;
                case 1:
                    stranger.Perform(new UseDoor(DoorState.Open), new BodyId(ownDoor));
                    stranger.Perform(new UseDoor(DoorState.Closed), new BodyId(ownDoor));
                    break;
                case 2:
                    stranger.Do(dice.Next(3) == 0 ? PlayerActionKind.Fill : PlayerActionKind.Dig, named, spot, (byte)dice.Next(8, 24));
                    break;
                case 3 or 4:
                    stranger.Do(PlayerActionKind.Drop, named, home.At(Between(-2.4f, 2.4f), 0.7f, Between(-2.4f, 0)), size: 1);
                    break;
                case 5 or 6:
                    stranger.Do(PlayerActionKind.Take, LockedHabitat.FirstDrop + (ulong)dice.Next(LockedHabitat.Drops));
                    break;
                case 7:
                    stranger.Do(PlayerActionKind.Strike, LockedHabitat.Storage);
                    break;
                case 8:
                    stranger.Do(PlayerActionKind.Trade, home.Owner.Id.Value, size: 1);
                    break;
                default:
                    rig.Owner.Kick(stranger.Id);
                    home.Stranger = rig.Rejoin(stranger, Vertical.Above(spot, -dice.Next(3) * dice.Next(9)));
                    break;
            }
        }
    }

    [Fact]
    public void A_second_door_at_any_distance_pushes_nobody_through_the_first()
    {
        var home = NearSpawn();
        var entities = home.Stranger.State.Region.Entities;
        home.Stranger.Input = new PlayerInput(0, 127, 0, 0, PlayerButtons.Run);
        for (var metres = 0.3f; metres < 0.7f; metres += 0.005f)
        {
            home.Stranger.Put(home.Ground(0, -2.4f));
            home.Rig.Run(8);
            entities.Add(LockedHabitat.Built(200, "door", home.Ground(0, LockedHabitat.Front - metres), owner: 2));
            home.Rig.Run(8);

            Assert.False(home.IsInside(Vertical.Above(home.Stranger.Place, 0.9)), $"{metres} m");
            entities.Remove(new BodyId(200));
        }
    }

    [Theory]
    [InlineData(-4.6f)]
    [InlineData(-10f)]
    [InlineData(-16.1f)]
    [InlineData(-32.5f)]
    public void A_buried_player_surfaces_outside(float height)
    {
        var home = NearSpawn();
        for (var i = 0; i < 25; i++)
        {
            home.Stranger.Put(home.At(i % 5 - 2, height, i / 5 - 2));
            home.Rig.Run(5);

            Assert.False(home.IsInside(Vertical.Above(home.Stranger.Place, 0.9)), $"From place {i} to {home.Local(home.Stranger.Place)}");
            Assert.InRange(home.Local(home.Stranger.Place).Y, -1, 4.5);
        }
    }

    [Fact]
    public void Only_a_player_with_access_logs_in_inside()
    {
        var home = NearSpawn();
        home.Stranger.Leave();

        var stranger = home.Rig.Rejoin(home.Stranger, home.Owner.Place);

        Assert.True(home.IsInside(home.Owner.Place));
        Assert.InRange(home.Local(stranger.Place).Y, 2.9, 3.3);
    }

    [Fact]
    public void The_door_stops_hands_from_any_side_until_its_owner_opens_it()
    {
        var home = NearSpawn();
        foreach (var x in (float[])[-1, -0.65f, 0.65f, 1, 0])
        {
            home.Stranger.Put(home.Ground(x, -2.6f));
            Assert.All(Attempts(), refusal => Assert.Equal(ActionRefusal.Blocked, refusal));
            Assert.Equal(ActionRefusal.None, home.Stranger.Do(PlayerActionKind.Strike, LockedHabitat.Door).Refusal);
        }

        Assert.Equal(ActionRefusal.None, home.Owner.Perform(new UseDoor(DoorState.Open), new BodyId(LockedHabitat.Door)));
        Assert.All(Attempts(), refusal => Assert.Equal(ActionRefusal.None, refusal));

        ActionRefusal[] Attempts() =>
        [
            home.Stranger.Do(PlayerActionKind.Store, LockedHabitat.Storage).Refusal,
            home.Stranger.Do(PlayerActionKind.Take, LockedHabitat.FirstDrop).Refusal,
            home.Stranger.Do(PlayerActionKind.Drop, LockedHabitat.Walls, home.At(0, 1, -1), size: 1).Refusal,
        ];
    }

    [Fact]
    public void A_crawler_does_not_bite_past_the_edge_of_the_door()
    {
        var home = new LockedHabitat(Enumerable.Range(0, 99).Select(i => GameRig.Beside(60 + i, 220)));
        home.Stranger.Leave();
        home.Owner.Put(home.Ground(0.65f, -1.35f));

        home.Owner.State.Region.Entities.Add(GameRig.Entity(home.Rig.Game!, Crawlers.Type, 7, home.Ground(0.65f, -2.5f)));
        home.Rig.Run(4 * Second);

        Assert.Equal(0, home.Owner.Own<Health>().Damage);
    }

    [Fact]
    public void All_that_a_player_drops_who_dies_at_the_wall_stays_outside()
    {
        var home = NearSpawn();
        var inside = home.BodiesInside.ToArray();

        home.Stranger.Put(Vertical.Above(home.Ground(2.39f, 1), 0.3), falling: 40);
        home.Rig.Run(2 * Second);

        Assert.Equal(4, home.Rig.Entities.Count(entity => entity.DroppedBy == home.Stranger.Id && home.Local(entity.Centre).X > 2));
        Assert.Equal(inside, home.BodiesInside);
    }

    [Fact]
    public void No_creature_appears_inside()
    {
        var home = NearSpawn(new GameDefinition(new InlineGame(game =>
        {
            game.Content(GameDefinition.Of<Survival>().Content).Walker(1, "beetle");
            game.OnAction<Attack>((c, _) =>
            {
                c.Spawn("beetle", c.Self.Place.Offset(1024, 0, 6 * 1024));
                for (var i = 0; i < 30; i++)
                    c.Spawn("beetle", c.GroundAround(metres: 4) ?? c.Self.Place);
            });
        })));
        var inside = home.BodiesInside.ToArray();

        home.Stranger.Perform(new Attack());

        Assert.Equal(30, home.Rig.Entities.Count(entity => entity.Motion == EntityMotion.Walking));
        Assert.Equal(inside, home.BodiesInside);
    }

    private static LockedHabitat NearSpawn(GameDefinition? game = null) =>
        new(Enumerable.Range(0, 50).Select(i => GameRig.Beside(50 + i, 50)), game: game);
}
