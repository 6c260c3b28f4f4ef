using System.Net;
using PlanetarySurvival.Gossip.Membership;

namespace PlanetarySurvival.Gossip.Tests;

/// <summary>7946 is a door like any other.</summary>
public sealed class GossipMessageTests
{
    private const string Secret = "a secret for tests only";
    private static readonly TimeSpan Start = TimeSpan.FromSeconds(100);

    private static readonly GossipRecord Alive = new(
        new GossipMember(new Guid("00112233-4455-6677-8899-aabbccddeeff"), "game-server-0", GossipKind.GameServer, IPEndPoint.Parse("10.0.0.7:7946")),
        GossipState.Alive, 258, []);

    private static readonly GossipRecord Suspect = new(
        new GossipMember(Guid.Parse("ffffffff-0000-0000-0000-000000000001"), "c", GossipKind.Coordinator, IPEndPoint.Parse("[fd00::1]:7956")),
        GossipState.Suspect, 0, [Guid.AllBitsSet, Alive.Id]);

    [Fact]
    public void A_message_has_the_bytes_that_its_layout_says()
    {
        var bytes = Message(GossipMessageKind.Answer, Suspect.Id, 7, Alive.Id, Alive, Suspect);

        Assert.Equal(
            "03" + "FFFFFFFF000000000000000000000001" + "07000000" + "33221100554477668899AABBCCDDEEFF"
            + "33221100554477668899AABBCCDDEEFF" + "01" + "01" + "02010000" + "00000000000000000000FFFF0A000007" + "0A1F" + "0D" + "67616D652D7365727665722D30"
            + "FFFFFFFF000000000000000000000001" + "02" + "02" + "00000000" + "FD000000000000000000000000000001" + "141F" + "01" + "63"
            + "02" + "FFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFF" + "33221100554477668899AABBCCDDEEFF",
            Convert.ToHexString(bytes));

        Assert.True(GossipMessage.TryRead(bytes, out var read));
        Assert.Equal((GossipMessageKind.Answer, Suspect.Id, 7u, Alive.Id), (read.Kind, read.To, read.Number, read.Subject));
        Assert.Equal([Alive.Member, Suspect.Member], read.Records.Select(record => record.Member));
        Assert.Equal(Suspect.Accusers, read.Records[1].Accusers);
    }

    [Fact]
    public void A_message_that_is_cut_anywhere_but_between_records_is_none()
    {
        var bytes = Message(GossipMessageKind.News, Guid.Empty, 0, Guid.Empty, Alive, Suspect);
        var whole = Enumerable.Range(0, bytes.Length + 1).Where(length => GossipMessage.TryRead(bytes.AsSpan(0, length), out _));

        Assert.Equal([bytes.Length - Suspect.Size, bytes.Length], whole);
    }

    [Fact]
    public void Whatever_a_genuine_but_mad_member_sends_nobody_fails_and_memory_stays_bounded()
    {
        var random = new Random(1);
        var node = new GossipNode(Alive.Member, new GossipRules(), seed: 1, Start);
        var now = Start;
        for (var i = 0; i < 5_000; i++)
        {
            now += TimeSpan.FromMilliseconds(random.Next(20));
            node.Receive(Mad(random, node), now);
            node.Tick(now);
            Assert.True(node.Outbox.Count < 100 && node.Outbox.TrueForAll(sent => sent.Message.Length <= GossipLimits.MessageBytesMax));
            node.Outbox.Clear();
        }

        Assert.InRange(node.Members.Count, 100, GossipLimits.MembersMax);
    }

    [Fact]
    public void At_the_bound_a_newcomer_takes_the_place_of_one_that_is_gone_or_is_not_let_in()
    {
        var node = new GossipNode(Alive.Member, new GossipRules(), seed: 1, Start);
        var members = Enumerable.Range(1, GossipLimits.MembersMax + 1).Select(i => Alive with { Member = Member(i) }).ToArray();
        foreach (var member in members)
            node.Receive(Message(GossipMessageKind.News, Alive.Id, 0, Guid.Empty, member), Start);

        Assert.Equal(GossipLimits.MembersMax, node.Members.Count);
        Assert.DoesNotContain(node.Members, known => known.Record.Id == members[^1].Id);

        node.Receive(Message(GossipMessageKind.News, Alive.Id, 0, Guid.Empty, members[0] with { State = GossipState.Left }), Start);
        node.Receive(Message(GossipMessageKind.News, Alive.Id, 0, Guid.Empty, members[^1]), Start);

        Assert.Equal(GossipLimits.MembersMax, node.Members.Count);
        Assert.Contains(node.Members, known => known.Record.Id == members[^1].Id);
    }

    [Fact]
    public void A_datagram_opens_once_and_only_whole_and_with_the_same_secret()
    {
        using var sender = new GossipSeal(Secret);
        using var receiver = new GossipSeal(Secret);
        using var stranger = new GossipSeal(Secret + "!");
        var message = Message(GossipMessageKind.News, Guid.Empty, 0, Guid.Empty, Alive);
        var sealedBytes = Seal(sender, message);
        var opened = new byte[GossipLimits.MessageBytesMax];

        Assert.Equal(-1, stranger.Open(sealedBytes, opened));
        for (var length = 0; length < sealedBytes.Length; length++)
            Assert.Equal(-1, receiver.Open(sealedBytes.AsSpan(0, length), opened));

        for (var i = 0; i < sealedBytes.Length; i++)
        {
            sealedBytes[i] ^= 0x10;
            Assert.Equal(-1, receiver.Open(sealedBytes, opened));
            sealedBytes[i] ^= 0x10;
        }

        Assert.Equal(message.Length, receiver.Open(sealedBytes, opened));
        Assert.Equal(message, opened[..message.Length]);
        Assert.Equal(-1, receiver.Open(sealedBytes, opened));
    }

    [Fact]
    public void Datagrams_may_overtake_each_other_but_none_counts_twice()
    {
        using var sender = new GossipSeal(Secret);
        using var receiver = new GossipSeal(Secret);
        var opened = new byte[GossipLimits.MessageBytesMax];
        var datagrams = Enumerable.Range(0, 1000).Select(i => Seal(sender, BitConverter.GetBytes(i))).ToArray();
        var random = new Random(2);

        // Each waits a little, so that neighbours change places by up to 40.
        foreach (var (datagram, _) in datagrams.Select((datagram, i) => (datagram, At: i + random.Next(40))).OrderBy(entry => entry.At))
            Assert.Equal(sizeof(int), receiver.Open(datagram, opened));

        Assert.All(datagrams, datagram => Assert.Equal(-1, receiver.Open(datagram, opened)));
    }

    private static GossipMember Member(int i) =>
        new(new Guid(i, 0, 0, [0, 0, 0, 0, 0, 0, 0, 1]), $"m{i}", GossipKind.GameServer, new IPEndPoint(new IPAddress([10, 1, (byte)(i >> 8), (byte)i]), 7946));

    private static byte[] Seal(GossipSeal seal, byte[] message)
    {
        var datagram = new byte[GossipLimits.DatagramBytesMax];
        return datagram[..seal.Seal(message, datagram)];
    }

    private static byte[] Message(GossipMessageKind kind, Guid to, uint number, Guid subject, params GossipRecord[] records)
    {
        var bytes = new byte[GossipLimits.MessageBytesMax];
        GossipMessage.WriteHeader(bytes, kind, to, number, subject);
        var length = GossipMessage.HeaderSize;
        foreach (var record in records)
        {
            Assert.True(record.TryWrite(bytes.AsSpan(length)));
            length += record.Size;
        }

        return bytes[..length];
    }

    // Well formed, and nonsense: anybody says anything of everybody, the receiver included; some bytes are broken on top.
    private static byte[] Mad(Random random, GossipNode node)
    {
        var records = Enumerable.Range(0, random.Next(1, 8)).Select(i => new GossipRecord(
            random.Next(10) == 0 ? Alive.Member : Member(random.Next(1, 200)),
            i == 0 ? GossipState.Alive : (GossipState)random.Next(1, 5), (uint)(random.Next(4) == 0 ? random.NextInt64(uint.MaxValue) : random.Next(3)),
            [.. Enumerable.Range(0, random.Next(1, 5)).Select(_ => Member(random.Next(1, 200)).Incarnation)])).ToArray();
        var subject = random.Next(3) switch { 0 => Guid.Empty, 1 => GossipMessage.End, _ => records[^1].Id };
        var number = node.Outbox.Count > 0 && GossipMessage.TryRead(node.Outbox[^1].Message, out var sent) ? sent.Number : (uint)random.Next(2000);
        var bytes = Message((GossipMessageKind)random.Next(1, 8), random.Next(2) == 0 ? Guid.Empty : Alive.Id, number, subject, records);

        if (random.Next(4) == 0)
            bytes[random.Next(bytes.Length)] ^= (byte)random.Next(256);
        return bytes;
    }
}
