using System.Net;
using System.Net.Sockets;
using System.Text;
using PlanetarySurvival.GameServer.Query;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.GameServer.Tests.Query;

public class SourceQueryTests
{
    // As in the examples of "Server queries" in Valve's developer wiki.
    private static readonly byte[] Info = Convert.FromHexString("FFFFFFFF54536F7572636520456E67696E6520517565727900");
    private static readonly byte[] Players = Convert.FromHexString("FFFFFFFF55FFFFFFFF");
    private static readonly byte[] Rules = Convert.FromHexString("FFFFFFFF5600000000");

    [Fact]
    public void The_public_examples_are_read_and_written_byte_by_byte()
    {
        Assert.True(SourceQuery.TryRead(Info, out var question, out var challenge));
        Assert.Equal((SourceQuestion.Info, uint.MaxValue), (question, challenge));
        Assert.True(SourceQuery.TryRead(Players, out question, out challenge));
        Assert.Equal((SourceQuestion.Players, uint.MaxValue), (question, challenge));
        Assert.True(SourceQuery.TryRead(Convert.FromHexString("FFFFFFFF554BA1D522"), out _, out challenge));
        Assert.Equal("FFFFFFFF414BA1D522", Convert.ToHexString(SourceQuery.Challenge(challenge)));

        Assert.Equal(
            "FFFFFFFF49" + "11" + Hex("a") + Hex("m") + Hex("planetary-survival") + Hex("Planetary Survival") + "0000" + "05" + "32" + "00" + "64" +
                (OperatingSystem.IsLinux() ? "6C" : OperatingSystem.IsWindows() ? "77" : "6D") + "0000" + Hex("1.0") + "80" + "611E",
            Convert.ToHexString(SourceQuery.Info(new ListedServer("a", "m", "1.0", 5, 50, 7777))));
        Assert.Equal("FFFFFFFF44" + "01" + "0000" + "00000000" + "00000000", Convert.ToHexString(SourceQuery.Players(1)));
        Assert.Equal("FFFFFFFF45" + "0100" + Hex("rate") + Hex("90"), Convert.ToHexString(SourceQuery.Rules([KeyValuePair.Create("rate", "90")])));
    }

    [Fact]
    public void A_long_answer_comes_in_parts_that_make_it_whole_again()
    {
        var answer = SourceQuery.Players(300);
        var parts = SourceQuery.Datagrams(answer, 77).ToArray();

        Assert.Equal(6 + 255 * 10, answer.Length);
        Assert.Equal(3, parts.Length);
        Assert.Equal("FEFFFFFF4D0000000300E004", Convert.ToHexString(parts[0][..12]));
        Assert.All(parts, part => Assert.True(part.Length <= SourceQuery.DatagramBytesMax));
        Assert.Equal(answer, parts.SelectMany(part => part[12..]));
        Assert.Equal([answer[..6]], SourceQuery.Datagrams(answer[..6], 1));
    }

    [Fact]
    public void No_bytes_at_all_are_more_than_not_understood()
    {
        var random = new Random(5);
        for (var i = 0; i < 200_000; i++)
        {
            var datagram = (i % 2 == 0 ? Info : Players).Concat(new byte[random.Next(6)]).ToArray();
            for (var change = random.Next(4); change > 0; change--)
                datagram[random.Next(datagram.Length)] = (byte)random.Next(256);
            datagram = datagram[..random.Next(datagram.Length + 1)];

            var isQuestion = new[] { Info, Players[..5], Rules[..5] }.Any(start => datagram.AsSpan().StartsWith(start));
            if (SourceQuery.TryRead(datagram, out var question, out _) != isQuestion || (isQuestion && (byte)question != datagram[4]))
                Assert.Fail(Convert.ToHexString(datagram));
        }
    }

    [Fact]
    public async Task A_padded_request_is_answered()
    {
        await using var server = await TestServer.StartAsync(ticks: false);
        using var client = new UdpClient("127.0.0.1", server.QueryPort);

        var challenge = await AskAsync(client, [.. Info, .. new byte[1200 - Info.Length]]);
        var answer = await AskAsync(client, [.. Info, .. challenge[5..], 0]);

        Assert.Equal("AI", $"{(char)challenge[4]}{(char)answer[4]}");
    }

    [Fact]
    public async Task Whoever_proves_its_address_is_told_everything_and_nobody_else_more_than_it_sent()
    {
        await using var server = await TestServer.StartAsync(ticks: false);
        using var client = new UdpClient("127.0.0.1", server.QueryPort);

        foreach (var (question, kind) in new[] { (Info, 'I'), (Players, 'D'), (Rules, 'E') })
        {
            var challenge = await AskAsync(client, question);
            Assert.Equal((byte)'A', challenge[4]);
            Assert.True(challenge.Length <= question.Length);

            byte[] proof = [.. kind == 'I' ? question : question[..5], .. challenge[5..]];
            var answer = await AskAsync(client, proof);
            Assert.Equal((byte)kind, answer[4]);
            if (kind == 'I')
                Assert.StartsWith("game-server-0\0", Encoding.UTF8.GetString(answer.AsSpan(6)), StringComparison.Ordinal);

            // The same number from another port proves nothing.
            using var other = new UdpClient("127.0.0.1", server.QueryPort);
            Assert.Equal((byte)'A', (await AskAsync(other, proof))[4]);
        }
    }

    [Fact]
    public async Task A_flood_and_nonsense_get_few_answers_and_the_next_second_is_as_ever()
    {
        await using var server = await TestServer.StartAsync(ticks: false);
        using var client = new UdpClient("127.0.0.1", server.QueryPort);
        for (var i = 0; i < 2000; i++)
            await client.SendAsync(i % 2 == 0 ? Players : new byte[i % 1000]);
        await Wait.UntilAsync(() => client.Available > 0, "the first answer");
        await Task.Delay(1100);

        var answers = 0;
        for (; client.Available > 0; answers++)
            await client.ReceiveAsync();

        // The flood may have lasted from one second into others.
        Assert.InRange(answers, 1, 10 * QueryLimits.AnswersPerNetworkAndSecondMax);
        Assert.Equal((byte)'A', (await AskAsync(client, Players))[4]);
    }

    [Fact]
    public void A_challenge_holds_for_its_address_and_half_a_minute()
    {
        var challenge = new AddressChallenge();
        var address = new IPEndPoint(IPAddress.Parse("192.0.2.1"), 1000);
        var number = challenge.For(address, 600);

        Assert.True(challenge.Proves(number, address, 600));
        Assert.True(challenge.Proves(number, address, 659));
        Assert.False(challenge.Proves(number, address, 660));
        Assert.False(challenge.Proves(number, new IPEndPoint(address.Address, 1001), 600));
        Assert.False(challenge.Proves(number, new IPEndPoint(IPAddress.Parse("192.0.2.2"), 1000), 600));
        Assert.False(challenge.Proves(uint.MaxValue, address, 600));
        Assert.False(new AddressChallenge().Proves(number, address, 600));
    }

    [Fact]
    public void One_network_does_not_use_up_the_answers_of_another()
    {
        var budgets = new AddressBudgets();
        var taken = Enumerable.Range(0, 250).Count(i => budgets.TrySpend(IPAddress.Parse($"192.0.2.{i}"), 9));

        Assert.Equal(QueryLimits.AnswersPerNetworkAndSecondMax, taken);
        Assert.True(budgets.TrySpend(IPAddress.Parse("192.0.2.1"), 10));
        Assert.True(Enumerable.Range(0, 100).Count(i => budgets.TrySpend(IPAddress.Parse($"2001:db8:{i:x}::1"), 9)) >= 90);
    }

    private static async Task<byte[]> AskAsync(UdpClient client, byte[] question)
    {
        using var timeout = new CancellationTokenSource(Wait.Limit);
        await client.SendAsync(question, timeout.Token);
        return (await client.ReceiveAsync(timeout.Token)).Buffer;
    }

    private static string Hex(string text) => Convert.ToHexString(Encoding.UTF8.GetBytes(text + "\0"));
}
