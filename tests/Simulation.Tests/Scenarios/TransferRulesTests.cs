using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>
/// The transfer rules of docs/transfers.md, each at the very moment for which it is there: a player walks over a border between two servers, and frames of a
/// certain kind do not get through.
/// </summary>
public sealed class TransferRulesTests
{
    private readonly Scenario _mesh = new(servers: 3, seed: 1, hasDisks: true);
    private readonly ScriptedPlayer _client;
    private readonly HashSet<(byte Kind, string? From, string? To)> _held = [];
    private readonly List<(byte Kind, string From, string To, byte[] Frame)> _sent = [];
    private readonly string _source;
    private readonly string _target;

    /// <summary>Runs until the player is about to be handed over to another server: the intent was made in the last tick.</summary>
    public TransferRulesTests()
    {
        _client = WalkersTests.Walker(_mesh, 1);
        _mesh.Carries = (node, to, frame) =>
        {
            _sent.Add((frame[0], node.Name, to, frame));
            return !_held.Contains((_sent[^1].Kind, node.Name, null)) && !_held.Contains((_sent[^1].Kind, null, to));
        };
        while (Leaving is null)
            _mesh.Run(1);

        (_source, _target) = (Holder!, Leaving!);
        _sent.Clear();
    }

    private string? Holder => _mesh.Servers.Values
        .FirstOrDefault(node => node.IsAlive && node.Simulation.Authorities().Contains(_client.Id))?.Name;

    private string? Leaving => _mesh.Acting().SelectMany(owned => owned.Region.Transfers.Outgoing.Values)
        .Select(transfer => _mesh.Regions.First(view => view.Region.Overlaps(transfer.Target)).Owner).FirstOrDefault(owner => owner != Holder);

    [Fact]
    public void T1_an_intent_that_the_backup_does_not_have_sends_nobody_away()
    {
        _held.Add((ReplicaAnswer.Kind, null, _source));
        _mesh.Run(60);

        Assert.Equal(0, Sent(TransferCommit.Kind, _source));
        Assert.Equal(_source, Holder);

        _held.Clear();
        ArrivesAndGoesOn();
    }

    [Fact]
    public void T5_an_intent_that_cannot_be_committed_is_aborted_and_counts_as_a_failed_transfer()
    {
        var player = _mesh.Servers[_source].Simulation.Players[_client.Id];
        _held.Add((ReplicaAnswer.Kind, null, _source));

        // The player stays just beyond the boundary, so it is not stopped there, which would count too.
        var body = player.Body;
        _mesh.Run(200, () => player.Body = body);

        Assert.Null(player.Crossing.Transfer);
        Assert.Equal(new TransferFailed(_client.Id, player.Region.Id), Assert.Single(_mesh.Happenings.OfType<TransferFailed>()));
    }

    /// <summary>Otherwise the new owner would not notice that the database has lost that checkpoint, and with it a logout.</summary>
    [Fact]
    public void C2_a_promoted_replica_builds_on_the_last_checkpoint_even_if_that_held_only_players()
    {
        var region = _mesh.Servers[_source].Simulation.Players[_client.Id].Region;
        _mesh.Run(90 * 20);
        _mesh.Database.Answers = false;
        _mesh.Run(10);
        var last = region.Unsaved.Bases[region.Id];

        _mesh.Kill(_source);
        _mesh.Run(60);

        Assert.Equal(last, _mesh.Acting().Single(owned => owned.Region.Id == region.Id).Region.Unsaved.Bases.GetValueOrDefault(region.Id));
    }

    [Fact]
    public void T2_the_commit_of_an_owner_that_was_replaced_is_not_heard()
    {
        _held.Add((TransferCommit.Kind, _source, null));
        RunUntilSent(TransferCommit.Kind, _source);
        var commit = _sent.First(sent => sent.Kind == TransferCommit.Kind).Frame;

        // Nobody has asked the target yet: it knows of the next epoch from the map alone, and the former owner lives.
        _held.Add((TransferQuery.Kind, null, _target));
        _mesh.Move(_client.Last.Region);
        _mesh.Run(60);
        Assert.Equal(2ul, _mesh.Regions.Single(view => view.Region == _client.Last.Region).Epoch);
        _mesh.Servers[_target].Simulation.PeerMessage(_source, _mesh.Servers[_source].Incarnation, commit);
        _mesh.Run(10);

        Assert.DoesNotContain(_client.Id, _mesh.Servers[_target].Simulation.Authorities());

        _held.Clear();
        ArrivesAndGoesOn();
    }

    [Fact]
    public void T3_whoever_goes_on_for_a_dead_source_moves_the_player_only_when_the_target_has_answered()
    {
        _held.Add((TransferCommit.Kind, _source, null));
        RunUntilSent(TransferCommit.Kind, _source);
        _held.Add((TransferAnswer.Kind, _target, null));
        _mesh.Kill(_source);
        _mesh.Run(20);
        var applied = _client.Last.AppliedInput;
        _mesh.Run(100);

        Assert.True(_sent.Exists(sent => sent.Kind == TransferQuery.Kind && sent.To == _target) || Holder == _target);

        // It stands still in the replica's state, which may lack inputs that were not acknowledged.
        Assert.InRange(_client.Last.AppliedInput, _client.SafeMax, applied);

        _held.Clear();
        ArrivesAndGoesOn();
    }

    [Fact]
    public void T4_nobody_hears_of_an_arrival_that_the_targets_backup_does_not_have()
    {
        _held.Add((ReplicaAnswer.Kind, null, _target));
        RunUntilSent(TransferCommit.Kind, _source);
        var epoch = _client.Last.PlayerEpoch;
        _mesh.Run(60);

        Assert.Equal(_target, Holder);
        Assert.Equal(0, Sent(TransferAnswer.Kind, _target));
        Assert.Equal(epoch, _client.Last.PlayerEpoch);

        _held.Clear();
        ArrivesAndGoesOn();
    }

    [Fact]
    public void T4_an_arrival_that_a_promoted_replica_inherits_is_not_shown_or_answered_before_it_is_safe()
    {
        _held.Add((ReplicaAnswer.Kind, null, _target));
        RunUntilSent(TransferCommit.Kind, _source);
        _mesh.Run(10);
        _held.UnionWith(_mesh.Servers.Keys.Select(server => (ReplicaAnswer.Kind, (string?)null, (string?)server)));
        _mesh.Database.Answers = false;
        _mesh.Kill(_target);
        _mesh.Run(90);

        var promoted = _mesh.Acting().Single(owned => owned.Region.Transfers.Outcomes.Count > 0).Region;
        Assert.False(Assert.Single(promoted.Players).IsVisible);
        Assert.True(Assert.Single(promoted.Transfers.Outcomes).Value.Number > promoted.Durability.DurableNumber);

        _held.Clear();
        _mesh.Database.Answers = true;
        var (epoch, safe) = (_client.Last.PlayerEpoch, _client.SafeMax);
        _mesh.Run(90 * 5);
        Assert.True(
            _client.IsPlaying && _client.Last.PlayerEpoch > epoch && _client.SafeMax > safe, $"{_client.Last} after {safe} safe inputs");
    }

    [Fact]
    public void T5_a_player_that_was_sent_away_stands_still_until_the_target_says_what_became_of_it()
    {
        _held.Add((TransferCommit.Kind, _source, null));
        RunUntilSent(TransferCommit.Kind, _source);
        _mesh.Run(10);
        var applied = _client.Last.AppliedInput;

        // An intent would have been given up after two seconds.
        _mesh.Run(300);
        Assert.Equal(applied, _client.Last.AppliedInput);

        _held.Clear();
        ArrivesAndGoesOn();
    }

    [Fact]
    public void T6_a_target_answers_once_the_row_has_the_next_epoch_and_a_commit_that_comes_again_moves_nobody()
    {
        _mesh.Database.Answers = false;
        RunUntilSent(TransferCommit.Kind, _source);
        _mesh.Run(60);
        Assert.Equal(_target, Holder);
        Assert.Equal(0, Sent(TransferAnswer.Kind, _target));

        _mesh.Database.Answers = true;
        RunUntilSent(TransferClose.Kind, _source);
        _mesh.Run(5);
        var commit = _sent.First(sent => sent.Kind == TransferCommit.Kind).Frame;
        var epoch = _client.Last.PlayerEpoch;
        _mesh.Servers[_target].Simulation.PeerMessage(_source, _mesh.Servers[_source].Incarnation, commit);
        _mesh.Run(2);

        Assert.Equal(epoch, _client.Last.PlayerEpoch);
        Assert.DoesNotContain(_mesh.Acting().SelectMany(owned => owned.Region.Transfers.Outcomes.Keys), id => id == Id(commit));
        ArrivesAndGoesOn();
    }

    /// <summary>As when the player went to another region of the same server, which lost that region before the arrival was durable.</summary>
    [Fact]
    public void A_player_whose_source_has_only_the_commit_left_may_catch_up_at_the_target()
    {
        _held.Add((TransferCommit.Kind, _source, null));
        RunUntilSent(TransferCommit.Kind, _source);
        var source = _mesh.Servers[_source].Simulation;
        source.Players.Remove(source.Players[_client.Id]);
        _mesh.Run(90 * 4);

        _held.Clear();
        RunUntilSent(TransferAnswer.Kind, _target);

        Assert.InRange(_mesh.Servers[_target].Simulation.Players[_client.Id].Time.Microseconds, 4_000_000, int.MaxValue);
    }

    /// <summary>The player may be playing at the target, which has not saved it yet.</summary>
    [Fact]
    public void J1_a_login_does_not_start_from_the_row_while_its_region_has_an_open_transfer_of_the_player()
    {
        _held.Add((TransferCommit.Kind, _source, null));
        RunUntilSent(TransferCommit.Kind, _source);
        var source = _mesh.Servers[_source].Simulation;
        var left = source.Players[_client.Id];
        source.Players.Remove(left);
        var ticket = new Ticket(left.Id, left.Session + 1, DateTimeOffset.MaxValue, Guid.Empty, default, false, _source, left.Name);

        source.ClientConnected(1000, ticket, ConnectReason.Join);
        _mesh.Run(30);

        Assert.DoesNotContain(left.Id, source.Players.Ids);
        Assert.Equal(DenyReason.Elsewhere, Assert.Single(_mesh.Happenings.OfType<PlayerJoined>(), join => join.Refused != default).Refused);
    }

    [Fact]
    public void R1_a_checkpoint_holds_a_frozen_player_and_its_open_transfer()
    {
        _held.Add((TransferCommit.Kind, _source, null));
        RunUntilSent(TransferCommit.Kind, _source);
        var frozen = _mesh.Servers[_source].Simulation.Players[_client.Id];

        frozen.Region.Durability.RequestSave();
        _mesh.Run(30);

        Assert.Equal(frozen.Place, _mesh.Database.Find(frozen.Id)!.Place);
        Assert.Equal(frozen.Crossing.Transfer!.Id, Id(_mesh.Database.Notes[frozen.Region.Id].Transfers));
    }

    [Fact]
    public void A_player_that_returns_after_a_new_login_inherits_nothing_from_its_frozen_copy()
    {
        _held.Add((TransferAnswer.Kind, _target, null));
        RunUntilSent(TransferAnswer.Kind, _target);
        var source = _mesh.Servers[_source].Simulation;
        var frozen = source.Players[_client.Id];
        var away = _mesh.Servers[_target].Simulation.Players[_client.Id];
        Assert.True(frozen is { IsFrozen: true, SafeInput: > 1, Client: not null });

        // A login from the row starts a new session, whose inputs are numbered from 1.
        var commit = new byte[1024];
        var writer = new WireWriter(commit);
        writer.Byte(TransferCommit.Kind);
        new TransferId(away.Region.Id, away.Region.Epoch, 1000).Write(ref writer);
        writer.UInt64(frozen.Region.Id.Packed);
        writer.UInt32(0);
        (frozen.Record() with { Epoch = away.Epoch + 1, Session = frozen.Session + 1, AppliedInput = 1 }).Write(ref writer);
        source.PeerMessage(_target, _mesh.Servers[_target].Incarnation, commit[..writer.Length]);

        var back = source.Players[_client.Id];
        Assert.Equal((away.Epoch + 2, 0u), (back.Epoch, back.SafeInput));
        Assert.Null(back.Client);
    }

    /// <summary>The new login reached the target, which offered the source as a standby. Only the frozen copy is left if the target then crashes.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_new_login_is_not_shown_the_frozen_copy_of_its_player(bool isStandby)
    {
        _held.Add((TransferAnswer.Kind, _target, null));
        RunUntilSent(TransferAnswer.Kind, _target);
        var source = _mesh.Servers[_source].Simulation;
        var frozen = source.Players[_client.Id];
        var ticket = new Ticket(frozen.Id, frozen.Session + 1, DateTimeOffset.MaxValue, Guid.Empty, default, isStandby, _source, frozen.Name);

        // The second connection replaces the first, and must not pass for the session that the player was frozen in.
        foreach (var connection in (int[])[1000, 1001])
        {
            source.ClientConnected(connection, ticket, isStandby ? ConnectReason.Standby : ConnectReason.Join);
            _mesh.Run(10);
            Assert.Equal((true, connection, false), (frozen.IsFrozen, frozen.Client?.Connection, frozen.Client?.Welcomed));
        }
    }

    /// <summary>The new login is waiting at the replica of the source when that is promoted.</summary>
    [Fact]
    public void A_new_login_is_not_shown_the_frozen_copy_that_a_promoted_replica_inherits()
    {
        _held.UnionWith(_mesh.Servers.Keys.Select(server => (TransferQuery.Kind, (string?)server, (string?)null)));
        _held.Add((TransferCommit.Kind, _source, null));
        var leaving = _mesh.Servers[_source].Simulation.Players[_client.Id];
        var heir = _mesh.Regions.Single(view => view.Region == leaving.Region.Id).Replica!;
        Assert.NotEqual(_target, heir);
        RunUntilSent(TransferCommit.Kind, _source);
        var replica = _mesh.Servers[heir].Simulation;
        var ticket = new Ticket(leaving.Id, leaving.Session + 1, DateTimeOffset.MaxValue, Guid.Empty, default, Standby: true, heir, leaving.Name);

        replica.ClientConnected(1000, ticket, ConnectReason.Standby);
        _mesh.Kill(_source);
        _mesh.Run(60);

        var frozen = replica.Players[_client.Id];
        Assert.Equal((true, 1000, false), (frozen.IsFrozen, frozen.Client?.Connection, frozen.Client?.Welcomed));
    }

    [Fact]
    public void C2_the_next_owner_of_the_source_knows_that_a_row_from_before_the_transfer_is_outdated()
    {
        var (source, epoch) = (_client.Last.Region, _client.Last.PlayerEpoch);
        RunUntilSent(TransferClose.Kind, _source);

        _mesh.Move(source);
        _mesh.Run(60);

        var (world, region) = _mesh.Acting().Single(owned => owned.Region.Id == source);
        Assert.NotEqual(_source, world.Context.Server);
        Assert.True(region.FormerPlayers.IsOutdated(_client.Id, epoch, world.Context.Tick));
        Assert.False(region.FormerPlayers.IsOutdated(_client.Id, epoch + 1, world.Context.Tick));
    }

    private static TransferId Id(byte[] frame)
    {
        var reader = new WireReader(frame.AsSpan(1));
        return TransferId.Read(ref reader);
    }

    private int Sent(byte kind, string from) => _sent.Count(sent => sent.Kind == kind && sent.From == from);

    private void RunUntilSent(byte kind, string from)
    {
        for (var ticks = 0; Sent(kind, from) == 0; ticks++)
        {
            Assert.True(ticks < 300, $"{from} sends no {kind}");
            _mesh.Run(1);
        }
    }

    private void ArrivesAndGoesOn()
    {
        var (transfers, safe) = (_mesh.TransfersBetweenServers, _client.SafeMax);
        _mesh.Run(90 * 20);

        Assert.True(_client.IsPlaying);
        Assert.True(_client.SafeMax > safe + 90 * 10, $"{_client.SafeMax} inputs are safe, and {safe} were");
        Assert.True(_mesh.TransfersBetweenServers > transfers || Holder != _source);
    }
}
