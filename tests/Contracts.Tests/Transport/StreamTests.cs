using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Transport;

namespace PlanetarySurvival.Contracts.Tests.Transport;

public class StreamTests
{
    public static TheoryData<int> Seeds => [.. Enumerable.Range(9133, 60)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public void Every_reliable_message_comes_once_and_in_order_over_any_network(int seed)
    {
        var random = new Random(seed);
        var jitter = TimeSpan.FromMicroseconds(random.Next(40_000));
        var path = new SimulatedPath(seed, new()
        {
            LossPercent = random.NextDouble() * 40,
            DuplicatePercent = random.NextDouble() * 30,
            ReorderPercent = random.NextDouble() * 50,
            Delay = jitter + TimeSpan.FromMicroseconds(random.Next(100_000)),
            Jitter = jitter,
        });
        var sent = new Dictionary<(bool ToServer, Delivery), List<byte[]>>
        {
            [(false, Delivery.Reliable)] = [],
            [(false, Delivery.Bulk)] = [],
            [(true, Delivery.Reliable)] = [],
        };

        for (var tick = 0; tick < 400; tick++)
        {
            foreach (var ((toServer, delivery), messages) in sent)
            {
                if (random.Next(4) != 0)
                    continue;

                var largest = toServer ? TransportLimits.ClientMessageBytesMax : random.Next(20) == 0 ? 20_000 : 1500;
                var message = new byte[random.Next(1, largest + 1)];
                random.NextBytes(message);
                if ((toServer ? path.Client : path.Server).TrySend(message, delivery))
                    messages.Add(message);
            }

            path.Step(new byte[random.Next(1, 1201)], new byte[60]);
        }

        for (var tick = 0; tick < 20_000 && sent.Any(stream => Come(stream.Key).Count < stream.Value.Count); tick++)
            path.Step(fromClient: new byte[60]);

        foreach (var (stream, messages) in sent)
        {
            Assert.True(messages.Count > 20, $"seed {seed}: {messages.Count} messages are few");
            Assert.True(
                messages.Zip(Come(stream)).All(pair => pair.First.AsSpan().SequenceEqual(pair.Second)) && messages.Count == Come(stream).Count,
                $"seed {seed}: of {messages.Count} messages {Come(stream).Count} came, or others ({stream})");
        }

        List<byte[]> Come((bool ToServer, Delivery Delivery) stream) =>
            [.. (stream.ToServer ? path.ToServer : path.ToClient).Where(m => m.Delivery == stream.Delivery).Select(m => m.Message)];
    }
}
