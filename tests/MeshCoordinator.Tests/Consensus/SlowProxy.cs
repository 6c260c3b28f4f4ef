using System.Net;
using System.Net.Sockets;

namespace PlanetarySurvival.MeshCoordinator.Tests.Consensus;

/// <summary>Forwards TCP from one loopback port to another, and holds every read back for a while.</summary>
internal sealed class SlowProxy : IAsyncDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private readonly TcpListener _listener;
    private readonly Task _accepting;
    private volatile bool _hangs;
    private int _ignored;

    public SlowProxy(int port, int target, TimeSpan delay)
    {
        _listener = new TcpListener(IPAddress.Loopback, port);
        _listener.Start();
        _accepting = AcceptAsync(target, delay);
    }

    /// <summary>How many connections were accepted since <see cref="Hang"/>.</summary>
    public int Ignored => Volatile.Read(ref _ignored);

    /// <summary>From now on new connections are accepted and never answered, as by a stopped process.</summary>
    public void Hang() => _hangs = true;

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _accepting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _listener.Dispose();
    }

    private async Task AcceptAsync(int target, TimeSpan delay)
    {
        while (true)
            _ = ForwardAsync(await _listener.AcceptTcpClientAsync(_stop.Token), target, delay);
    }

    // A failure on either side closes both, which is how the other side learns of it.
    private async Task ForwardAsync(TcpClient caller, int target, TimeSpan delay)
    {
        using (caller)
        {
            if (_hangs)
            {
                Interlocked.Increment(ref _ignored);
                await Task.Delay(Timeout.Infinite, _stop.Token);
            }

            using var callee = new TcpClient { NoDelay = true };
            caller.NoDelay = true;
            await callee.ConnectAsync(IPAddress.Loopback, target, _stop.Token);
            await Task.WhenAny(CopyAsync(caller.GetStream(), callee.GetStream(), delay), CopyAsync(callee.GetStream(), caller.GetStream(), delay));
        }
    }

    private async Task CopyAsync(Stream from, Stream to, TimeSpan delay)
    {
        var buffer = new byte[64 * 1024];
        while (await from.ReadAsync(buffer, _stop.Token) is > 0 and var length)
        {
            await Task.Delay(delay, _stop.Token);
            await to.WriteAsync(buffer.AsMemory(0, length), _stop.Token);
        }
    }
}
