using CsCheck;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Contracts.Tests.Protocol;

public class MessageTests
{
    public static TheoryData<string> All => [.. Samples.Messages.Keys];

    [Theory]
    [MemberData(nameof(All))]
    public void A_message_has_the_same_bytes_as_ever(string name) =>
        Assert.Equal(GoldenFile.Read("Contracts.Tests", $"{name}.golden", Samples.Messages[name]), Samples.Messages[name]);

    [Theory]
    [MemberData(nameof(All))]
    public void A_message_that_is_cut_short_or_has_more_behind_it_is_refused(string name)
    {
        var bytes = Samples.Messages[name];
        Assert.True(Samples.TryRead(name, bytes));
        for (var length = 0; length < bytes.Length; length++)
            Assert.False(Samples.TryRead(name, bytes.AsSpan(0, length)), $"{name} was read from {length} of {bytes.Length} bytes.");

        Assert.False(Samples.TryRead(name, [.. bytes, 0]));
        Assert.False(Samples.TryRead(name, [.. bytes, .. bytes]));
    }

    [Theory]
    [MemberData(nameof(All))]
    public void No_change_of_a_message_throws(string name)
    {
        var original = Samples.Messages[name];
        Gen.Select(Gen.Int[0, original.Length - 1], Gen.Byte).Array[1, 8].Sample(changes =>
        {
            var bytes = original.ToArray();
            foreach (var (index, value) in changes)
                bytes[index] = value;
            Samples.TryRead(name, bytes);
        });
        Gen.Byte.Array[0, 1400].Sample(bytes => { Samples.TryRead(name, bytes); });
    }

    [Fact]
    public void A_message_of_another_kind_is_refused()
    {
        foreach (var name in Samples.Messages.Keys.Except(["ConnectRequest", "Ticket", "Leave", "Wait"]))
        {
            var bytes = Samples.Messages[name].ToArray();
            for (var kind = 0; kind < 256; kind++)
            {
                bytes[0] = (byte)kind;
                Assert.Equal(kind == Samples.Messages[name][0], Samples.TryRead(name, bytes));
            }
        }
    }

    [Fact]
    public void Items_from_256_on_follow_the_released_bytes_of_answers_and_offers()
    {
        var (buffer, hat) = (new byte[400], new ItemId(65535));
        var answer = Samples.ActionAnswer with { ContentsBag = default(Bag).With(hat, 7).With(new ItemId(256), 1) };
        var offer = Samples.TradeOffer with { Asked = Goods.Of(hat, 3) };

        var length = answer.Write(buffer);
        Assert.Equal([.. Samples.Messages["ActionAnswer"], 0, 0, 2, 0, 0, 1, 1, 0, 0, 0, 255, 255, 7, 0, 0, 0], buffer[..length]);
        Assert.True(ActionAnswer.TryRead(buffer.AsSpan(0, length), out var readAnswer));
        length = offer.Write(buffer);
        Assert.Equal([3, 0, 255, 255], buffer[TradeOffer.Size..length]);
        Assert.True(TradeOffer.TryRead(buffer.AsSpan(0, length), out var readOffer));
        Assert.Equal((answer, offer), (readAnswer, readOffer));
    }

    [Fact]
    public void Inputs_come_back_as_they_were()
    {
        var pose = QuantisedPose.Standing with { Fingers = 0x12_3456_789A };
        var kinds = Gen.Int[0, (int)PlayerActionKind.Trade];
        var action = Gen.Select(kinds, Gen.Int[0, 1], Gen.Int[0, 15], Gen.Byte, Gen.Short, Gen.ULong, (kind, hand, material, size, at, target) =>
            kind == 0 ? default : new PlayerAction((PlayerActionKind)kind, (Hand)hand, (Material)material, size, at, (short)~at, 7, target));
        var input = Gen.Select(Gen.SByte, Gen.SByte, Gen.UShort, Gen.Short, Gen.Byte[0, 15], action, (r, f, y, p, b, a) =>
            new PlayerInput(r, f, y, p, (PlayerButtons)b, a));
        var inputs = input.Array[1, ProtocolLimits.InputsPerPacketMax];
        Gen.Select(Gen.UInt, Gen.UInt[1, uint.MaxValue - ProtocolLimits.InputsPerPacketMax], inputs).Sample((tick, first, sent) =>
        {
            var bytes = new byte[InputPacket.SizeMax];
            var length = new InputPacket(new SnapshotsSeen(tick, ~tick), pose, first, sent).Write(bytes);
            var read = new PlayerInput[ProtocolLimits.InputsPerPacketMax];
            Assert.True(InputPacket.TryRead(bytes.AsSpan(0, length), read, out var packet));
            Assert.Equal((new SnapshotsSeen(tick, ~tick), pose, first), (packet.Seen, packet.Pose, packet.FirstSequence));
            Assert.Equal(sent, packet.Inputs.ToArray());
        });
    }

    [Theory]
    [InlineData(0u, 1)]
    [InlineData(1u, 0)]
    [InlineData(1u, ProtocolLimits.InputsPerPacketMax + 1)]
    [InlineData(uint.MaxValue, 1)]
    [InlineData(uint.MaxValue - 1, 2)]
    public void Inputs_that_cannot_be_are_refused(uint firstSequence, int count)
    {
        var bytes = new byte[InputPacket.HeaderSize + count * PlayerInput.SizeMin];
        new InputPacket(default, QuantisedPose.Standing, firstSequence, new PlayerInput[count]).Write(bytes);
        Assert.False(Samples.TryRead("Input", bytes));
    }

    [Fact]
    public void A_welcome_comes_back_as_it_was()
    {
        Assert.True(Welcome.TryRead(Samples.Messages["Welcome"], out var welcome));
        Assert.Equal(Samples.Welcome, welcome);
    }

    [Theory]
    [InlineData(999u)]
    [InlineData(1_000_001u)]
    [InlineData(uint.MaxValue)]
    public void A_welcome_to_an_impossible_planet_is_refused(uint radiusMetres)
    {
        var bytes = new byte[Welcome.SizeMax];
        var length = (Samples.Welcome with { PlanetRadiusMetres = radiusMetres }).Write(bytes);
        Assert.False(Samples.TryRead("Welcome", bytes.AsSpan(0, length)));
    }

    [Fact]
    public void A_name_may_be_63_bytes_long_and_must_be_text()
    {
        var bytes = new byte[256];
        var length = (Samples.Welcome with { Server = new string('s', 63) }).Write(bytes);
        Assert.Equal(Welcome.SizeMax, length);
        Assert.True(Samples.TryRead("Welcome", bytes.AsSpan(0, length)));

        length = (Samples.Welcome with { Server = new string('s', 64) }).Write(bytes);
        Assert.False(Samples.TryRead("Welcome", bytes.AsSpan(0, length)));

        // 0xc3 begins a character of two bytes.
        var broken = Samples.Messages["Welcome"].ToArray();
        broken[^1] = 0xc3;
        Assert.False(Samples.TryRead("Welcome", broken));
    }

    [Fact]
    public void An_offer_comes_back_as_it_was()
    {
        Assert.True(StandbyOffer.TryRead(Samples.Messages["StandbyOffer"], out var offer));
        var expected = Samples.StandbyOffer;
        Assert.Equal((expected.Server, expected.Host, expected.Port, expected.Secret), (offer.Server, offer.Host, offer.Port, offer.Secret));
        Assert.Equal(Samples.FakeTicket, offer.Ticket.ToArray());
    }

    [Fact]
    public void The_largest_offer_fits_its_bound_and_a_larger_ticket_is_refused()
    {
        var bytes = new byte[StandbyOffer.SizeMax + 1];
        var largest = new StandbyOffer(new string('s', 63), new string('h', 255), 65535, Samples.TicketSecret, new byte[TicketSeal.SealedSizeMax]);
        Assert.Equal(StandbyOffer.SizeMax, largest.Write(bytes));
        Assert.True(Samples.TryRead("StandbyOffer", bytes.AsSpan(0, StandbyOffer.SizeMax)));

        var length = (largest with { Host = "h", Ticket = new byte[TicketSeal.SealedSizeMax + 1] }).Write(bytes);
        Assert.False(Samples.TryRead("StandbyOffer", bytes.AsSpan(0, length)));
    }

    [Fact]
    public void A_connect_request_comes_back_as_it_was_whatever_its_version()
    {
        var numbers = Gen.Select(Gen.UShort, Gen.Int[0, 2], Gen.UInt);
        Gen.Select(numbers, Gen.Guid, Gen.Guid, Gen.Byte.Array[0, TicketSeal.SealedSizeMax]).Sample((number, nonce, cookie, ticket) =>
        {
            var (version, reason, connection) = number;
            var bytes = new byte[ConnectRequest.Size];
            new ConnectRequest(version, (ConnectReason)reason, connection, nonce, cookie, ticket).Write(bytes, Samples.TicketSecret);
            Assert.True(ConnectRequest.TryRead(bytes, out var request));
            Assert.Equal(
                (version, (ConnectReason)reason, connection, nonce, cookie),
                (request.Version, request.Reason, request.Connection, request.Nonce, request.Cookie));
            Assert.Equal(ticket, request.Ticket.ToArray());
            Assert.True(ConnectRequest.IsProven(bytes, Samples.TicketSecret));
        });
    }

    [Fact]
    public void A_connect_request_with_an_unknown_reason_or_too_large_a_ticket_is_refused()
    {
        var bytes = Samples.Messages["ConnectRequest"].ToArray();
        bytes[3] = 3;
        Assert.False(Samples.TryRead("ConnectRequest", bytes));

        bytes[3] = 0;
        BitConverter.TryWriteBytes(bytes.AsSpan(40), (ushort)(TicketSeal.SealedSizeMax + 1));
        Assert.False(Samples.TryRead("ConnectRequest", bytes));
    }

    [Fact]
    public void No_message_exceeds_a_datagram() => Assert.All(
        [Welcome.SizeMax, StandbyOffer.SizeMax, ConnectRequest.Size, InputPacket.SizeMax],
        size => Assert.InRange(size, 1, ProtocolLimits.DatagramBytesMax));

    [Fact]
    public void Reading_inputs_allocates_nothing()
    {
        var input = Samples.Messages["Input"];
        var inputs = new PlayerInput[ProtocolLimits.InputsPerPacketMax];
        Assert.True(InputPacket.TryRead(input, inputs, out _));

        var before = Allocations.SoFar();
        for (var i = 0; i < 1000; i++)
            InputPacket.TryRead(input, inputs, out _);

        Assert.Equal(0, GC.GetAllocatedBytesForCurrentThread() - before);
    }

    [Fact]
    public void An_answer_comes_back_as_it_was()
    {
        Assert.True(ActionAnswer.TryRead(Samples.Messages["ActionAnswer"], out var answer));
        Assert.Equal(Samples.ActionAnswer, answer);

        var dropped = new ActionAnswer(7, ActionRefusal.None, ulong.MaxValue, 640, default);
        var bytes = new byte[ActionAnswer.SizeMax];
        Assert.Equal(ActionAnswer.SizeMin, dropped.Write(bytes));
        Assert.True(ActionAnswer.TryRead(bytes.AsSpan(0, ActionAnswer.SizeMin), out answer));
        Assert.Equal(dropped, answer);
    }

    [Fact]
    public void A_trade_comes_back_as_it_was()
    {
        Assert.True(TradeOffer.TryRead(Samples.Messages["TradeOffer"], out var offer));
        Assert.Equal(Samples.TradeOffer, offer);

        var action = PlayerAction.Trade(offer.Player, offer.Asked, offer.Given);
        Assert.Equal((offer.Player.Value, offer.Asked, offer.Given), (action.Target, action.Given, action.Asked));
    }

    [Fact]
    public void Ground_comes_back_as_it_was_and_not_more_than_its_bound()
    {
        Assert.True(GroundDelta.TryRead(Samples.Messages["GroundDelta"], out var delta));
        Assert.Equal((Samples.GroundHeld[0].Chunk, Samples.GroundHeld[0].Stamp, true), (delta.Chunk, delta.Stamp, delta.IsChange));
        Assert.Equal(Samples.FakeDelta, delta.Delta.ToArray());

        var bytes = new byte[GroundDelta.SizeMax + 1];
        var length = new GroundDelta(delta.Chunk, 1, false, new byte[ProtocolLimits.GroundBytesMax]).Write(bytes);
        Assert.True(length == GroundDelta.SizeMax && GroundDelta.TryRead(bytes.AsSpan(0, length), out _));
        length = new GroundDelta(delta.Chunk, 1, false, new byte[ProtocolLimits.GroundBytesMax + 1]).Write(bytes);
        Assert.False(GroundDelta.TryRead(bytes.AsSpan(0, length), out _));
    }

    [Fact]
    public void The_ground_that_a_client_has_comes_back_as_it_was_and_fits_one_message_to_a_server()
    {
        var chunks = new GroundStamp[ProtocolLimits.GroundChunksMax];
        Assert.True(GroundHeld.TryRead(Samples.Messages["GroundHeld"], chunks, out var count));
        Assert.Equal(Samples.GroundHeld, chunks[..count]);

        // What a server takes of a client at once.
        Assert.InRange(GroundHeld.SizeMax, 1, 4096);
        Assert.True(GroundHeld.TryRead([(byte)MessageKind.GroundHeld, 0], chunks, out count) && count == 0);
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("a", true)]
    [InlineData("two\nlines", false)]
    [InlineData("\u001b[31m", false)]
    public void What_is_said_is_text_without_control_characters(string text, bool isSayable)
    {
        var bytes = new byte[Say.SizeMax + ChatLine.SizeMax];
        Assert.Equal(isSayable, Say.TryRead(bytes.AsSpan(0, new Say(text).Write(bytes)), out var say) && say.Text == text);
        Assert.Equal(isSayable, ChatLine.TryRead(bytes.AsSpan(0, new ChatLine(Samples.Player, "Ada", text).Write(bytes)), out var line) && line.Text == text);
    }

    [Fact]
    public void Nothing_longer_than_its_bound_is_said()
    {
        var bytes = new byte[300];
        Assert.True(Say.TryRead(bytes.AsSpan(0, new Say(new string('x', ProtocolLimits.ChatBytesMax)).Write(bytes)), out _));
        Assert.False(Say.TryRead(bytes.AsSpan(0, new Say(new string('x', ProtocolLimits.ChatBytesMax + 1)).Write(bytes)), out _));
    }
}
