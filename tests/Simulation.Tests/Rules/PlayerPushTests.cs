using System.Numerics;
using System.Runtime.CompilerServices;
using PlanetarySurvival.Client.Components;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Rules;

namespace PlanetarySurvival.Simulation.Tests.Rules;

/// <summary>What a server does with a game's pushes and jetpack factors, whatever the client does.</summary>
public sealed class PlayerPushTests
{
    private const int Second = ProtocolLimits.TickRate;

    /// <summary>How far <see cref="Sideways"/> moves the player on the slope where it stands.</summary>
    private const double SidewaysMetres = 2.9;

    private static readonly Vector3 Sideways = new(12, 0, 0);
    private static readonly Vector3 Up = new(0, 4, 0);

    private readonly List<float> _landings = [];
    private readonly GameRig _rig;
    private readonly RigPlayer _player;
    private Action<GameContext>? _once;

    public PlayerPushTests()
    {
        _rig = new GameRig(Define());
        _player = _rig.Join(GameRig.Beside(300, 300));
        _rig.Run(Second);
        _landings.Clear();
    }

    private Mobility Mobility => Mobility.In(_player.State.Game.Components);

    // A RigPlayer names generations but predicts nothing, like the SDK of an earlier release.
    [Fact]
    public void A_level_push_moves_a_standing_player_once()
    {
        var before = _player.Place;

        Run(c => c.Push(Sideways), 3 * Second);

        Assert.Equal(SidewaysMetres, _player.Place.RelativeTo(before).X, tolerance: 0.1);
        Assert.False(_player.State.Conduct.WasRefused);
    }

    [Fact]
    public void The_landing_after_a_push_reports_its_speed()
    {
        Run(c => c.Push(3 * Up), 4 * Second);

        Assert.InRange(Assert.Single(_landings), 11, 13);
    }

    [Fact]
    public void A_client_that_never_names_a_push_gets_it_and_all_later_ones_after_the_grace()
    {
        _player.Marks = false;

        Run(c => c.Push(Up), Second / 2);
        Run(c => c.Push(Up), Second / 2);
        var waiting = _player.State.Body.Velocity;
        _rig.Run(3);

        Assert.Equal(Vector3.Zero, waiting);
        Assert.InRange(_player.State.Body.Velocity.Y, 7.5, 8);
    }

    [Fact]
    public void A_client_that_names_each_push_late_gains_no_second_grace()
    {
        var mobility = default(Mobility)
            .ChangedTo(default, 200, PlayerPush.Of(Up, 200))
            .ChangedTo(default, 201, PlayerPush.Of(Sideways, 201));

        mobility.After(1, input: 289, ticksBehind: 0, out var first).After(1, input: 292, ticksBehind: 0, out var second);

        Assert.Equal((Up, Sideways), (first, second));
    }

    [Theory]
    [InlineData(0, 1000)]
    [InlineData(6, 1000)]
    [InlineData(0, 20)]
    public void A_client_cannot_put_off_a_knockback_by_withholding_inputs(int ticksPlayed, int ticksPerInput)
    {
        var before = _player.State.Place;
        _player.IsSilent = ticksPlayed == 0;
        Run(c => c.Push(Sideways), 1 + ticksPlayed);

        for (var tick = 1; tick < 3 * Second / 2; tick++)
        {
            _player.IsSilent = tick % ticksPerInput != 0;
            _rig.Run(1);
        }

        Assert.Equal(SidewaysMetres, _player.State.Place.RelativeTo(before).X, tolerance: 0.1);
    }

    [Fact]
    public void A_client_predicts_a_push_once_although_a_replica_offers_it_again()
    {
        var offered = default(Mobility).ChangedTo(default, 7, PlayerPush.Of(Up, 7));
        var movement = new KnownMovement();
        Mobility[] updates = [offered, offered, offered.WithoutPushes(), offered];

        Assert.Equal([Up, Vector3.Zero, Vector3.Zero, Vector3.Zero], updates.Select(Take));

        Vector3 Take(Mobility mobility)
        {
            var sent = new byte[HeldEntity.PlayerBytes];
            mobility.Write(sent, Mobility.SentAt);
            movement.Follow([0, HeldEntity.PlayerBytes, .. sent]);
            return movement.TakePush().Velocity;
        }
    }

    [Fact]
    public void A_player_who_lingers_offline_is_pushed_at_once()
    {
        var before = _player.State.Place;
        _player.IsSilent = true;
        _rig.Owner.ClientDisconnected(_player.Connection);
        _rig.Run(Second / 10);

        Run(c => c.Push(Sideways), Second / 2);

        Assert.Equal(SidewaysMetres, _player.State.Place.RelativeTo(before).X, tolerance: 0.1);
    }

    [Fact]
    public void A_client_without_the_game_is_pushed_at_once()
    {
        var plain = _rig.Join(GameRig.Beside(320, 300), showsGame: false, ("stone", 1));

        plain.Do(new PlayerAction(PlayerActionKind.Drop, Hand.Right, Material.Stone, 1, 0, 1200, 800, 0));

        Assert.InRange(plain.State.Body.Velocity.Y, 1, 4);
    }

    [Fact]
    public void A_teleport_cancels_the_pushes_that_have_not_begun()
    {
        _player.Marks = false;
        Run(c => c.Push(Up), 1);

        Run(c => c.Teleport(GameRig.Beside(310, 300)), 1);

        Assert.False(Mobility.IsPushed);
    }

    [Theory]
    [InlineData(61)]
    [InlineData(float.NaN)]
    public void A_push_beyond_the_limit_fails_and_names_it(float speed)
    {
        Run(c => c.Push(new Vector3(speed, 0, 0)), 3);

        Assert.Contains("the limit is 60 m/s", Assert.Single(_rig.Happenings.OfType<HandlerFailed>()).Cause.Message);
    }

    [Fact]
    public void Pushes_add_up_to_the_highest_speed_at_most()
    {
        _player.Marks = false;
        for (var i = 0; i < 10; i++)
            Run(c => c.Push(new Vector3(0, 60, 0)), 1);

        _rig.RunUntil(() => !Mobility.IsPushed);

        Assert.InRange(_player.State.Body.Velocity.Y, 59, 60);
    }

    [Fact]
    public void A_game_whose_players_have_no_room_keeps_its_factors_and_is_told_the_limit_for_pushes()
    {
        var rig = new GameRig(Define(game => game.Players.With<First>().With<Middle>().With<Last>()));
        var player = rig.Join(GameRig.Beside(300, 300));

        foreach (var rule in new Action<GameContext>[] { c => c.SetMovement(2, 1), c => c.Push(Up) })
        {
            _once = rule;
            rig.Run(3);
        }

        Assert.Equal(2, Mobility.In(player.State.Game.Components).Factors.Speed);
        Assert.Contains("the limit is then 767", Assert.Single(rig.Happenings.OfType<HandlerFailed>()).Cause.Message);
    }

    [Theory]
    [InlineData(0, true, 0)]
    [InlineData(0, false, 0)]
    [InlineData(1, true, 6.2)]
    [InlineData(2, true, 16)]
    [InlineData(2, false, 6.2)]
    public void The_jetpack_follows_its_factor_and_a_client_that_names_none_gains_nothing(double factor, bool marks, double rise)
    {
        _player.Marks = marks;
        Run(c => c.SetMovement(1, 1, factor), Second + 2);

        _player.Input = new PlayerInput(0, 0, 0, 0, PlayerButtons.Jetpack);
        _rig.Run(Second);

        Assert.Equal(rise, _player.State.Body.Velocity.Length(), tolerance: 0.2);
        Assert.Equal(factor > 0, _player.State.Body.Flags.HasFlag(BodyFlags.Jetting));
    }

    [Fact]
    public void Setting_speed_and_jump_leaves_the_jetpack_factor()
    {
        Run(c => c.SetMovement(1, 1, 0.5), 1);
        Run(c => c.SetMovement(2, 2), 1);

        Assert.Equal((2, 0.5), (Mobility.Factors.Speed, Mobility.Factors.Jetpack));
    }

    [Fact]
    public void The_extension_follows_the_released_bytes_and_takes_no_room_afterwards()
    {
        _player.Marks = false;
        var input = _player.State.Inputs.Applied + 1;
        Run(Stun, 1);
        var pushed = _player.State.Game.Components.ToArray();
        _player.Marks = true;
        Run(c => c.SetMovement(1, 1, 1), Second);

        byte[] released = [156, 50, 0, 0, 1, 0, .. BitConverter.GetBytes(input), .. new byte[230]];
        Assert.Equal([0, 255, .. released, 0, 156, 0, 0, 0, 0, 0, 0, (byte)input, 0xC0, 0x1F, 0x10, 0, 0x03, 1], pushed);
        Assert.False(HeldEntity.IsAnyIn(pushed));
        Assert.InRange(_player.State.Game.Components.Length, 1, ComponentBlock.HeaderSize + Mobility.Size);

        static void Stun(GameContext c)
        {
            c.SetMovement(0, 1.5, 0);
            c.Push(new Vector3(-1, 2, 3));
        }
    }

    [Fact]
    public void Pushes_allocate_nothing_once_warm()
    {
        var allocated = 0L;
        for (var tick = 0; tick < 4 * Second; tick++)
        {
            Run(static c => c.Push(new Vector3(0.1f, 0, 0)), 1);
            allocated += tick > 2 * Second && !_rig.LastTick.HasCheckpointOrRequest ? _rig.LastTick.Bytes : 0;
        }

        Assert.Equal(0, allocated);
    }

    private void Run(Action<GameContext> once, int ticks)
    {
        _once = once;
        _rig.Run(ticks);
    }

    private GameDefinition Define(Action<GameBuilder>? more = null) => new(new InlineGame(game =>
    {
        game.Players.With<Legs>();
        game.Every<Legs>(1, (c, ref _) => Interlocked.Exchange(ref _once, null)?.Invoke(c));
        game.OnLanded((_, speed) => _landings.Add(speed));
        game.OnDisconnected(c => c.Linger(TimeSpan.FromSeconds(10)));
        game.AfterAction((c, _) => c.Push(Up));
        more?.Invoke(game);
    }));

    [Component(1, Seen.Never)]
    private record struct Legs;

    [Component(2, Seen.Never)]
    private record struct First(Filler Bytes);

    [Component(3, Seen.Never)]
    private record struct Middle(Filler Bytes);

    [Component(4, Seen.Never)]
    private record struct Last(Filler Bytes);

    [InlineArray(255)]
    private struct Filler
    {
        private byte _first;
    }
}
