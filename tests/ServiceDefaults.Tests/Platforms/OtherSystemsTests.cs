using System.Net.Sockets;
using System.Security.Authentication;
using Microsoft.Extensions.Hosting;

namespace PlanetarySurvival.ServiceDefaults.Tests.Platforms;

/// <summary>The branches for Windows and macOS, against models of their behaviour.</summary>
public sealed class OtherSystemsTests
{
    [Fact]
    public void With_the_timers_of_Windows_a_tick_is_never_early_and_at_most_two_milliseconds_late()
    {
        var windows = new CoarseClock();
        var sleep = new PortableSleep(windows, windows.Sleep, milliseconds => windows.Step = TimeSpan.FromMilliseconds(milliseconds));

        foreach (var due in Enumerable.Range(1, 900).Select(tick => TimeSpan.FromSeconds(tick / 90.0)))
        {
            sleep.For(due - windows.Now);
            Assert.InRange((windows.Now - due).TotalMilliseconds, 0, 2);
        }
    }

    [Theory]
    [InlineData(7_456_540, 4 << 20)]
    [InlineData(100_000, 100_000)]
    public void A_kernel_that_refuses_a_large_socket_buffer_gets_a_smaller_one(int limit, int expected)
    {
        var size = 100_000;

        DatagramPort.GrowBuffer(size, bytes => size = bytes <= limit ? bytes : throw new SocketException((int)SocketError.NoBufferSpaceAvailable));

        Assert.Equal(expected, size);
    }

    [Fact]
    public void Without_TLS_1_3_the_public_port_opens_only_if_the_operator_allows_1_2()
    {
        Assert.Equal(SslProtocols.Tls12, EndpointsSetup.TlsVersions("1.2", hasTls13: false));
        Assert.Contains("Endpoints:TlsVersionMin", Assert.Throws<InvalidOperationException>(() => EndpointsSetup.TlsVersions("1.3", hasTls13: false)).Message);
    }

    // A sleep ends at the first timer interrupt after its time.
    private sealed class CoarseClock : TimeProvider
    {
        public TimeSpan Step { get; set; } = TimeSpan.FromMilliseconds(15.625);

        public TimeSpan Now { get; private set; }

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => Now.Ticks;

        public void Sleep(int milliseconds) => Now = Step * (Math.Floor((Now + TimeSpan.FromMilliseconds(milliseconds)) / Step) + 1);
    }
}
