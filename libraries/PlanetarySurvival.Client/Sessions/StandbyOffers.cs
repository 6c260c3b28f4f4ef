using System.Diagnostics.CodeAnalysis;
using PlanetarySurvival.Client.Connections;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Client.Sessions;

/// <summary>Invitations to connect to further servers beforehand, until their hosts' addresses are known.</summary>
internal sealed class StandbyOffers(GameClientOptions options) : IDisposable
{
    private readonly List<Pending> _pending = [];
    private readonly CancellationTokenSource _disposed = new();

    /// <summary>Takes an offer; beyond the bound it is left out, and comes again in 20 s.</summary>
    /// <param name="offer">As it came.</param>
    /// <param name="relay">Through whom the player reaches all servers; null if it goes to them directly.</param>
    public void Add(in StandbyOffer offer, RelayEntrance? relay)
    {
        if (_pending.Count >= options.StandbysMax)
            return;

        _pending.Add(new Pending(offer, FindAsync(offer.Server, offer.Host, offer.Port, relay)));
    }

    /// <summary>The next offer whose address is known. Those whose host does not exist are dropped.</summary>
    public bool TryTake(out StandbyOffer offer, [NotNullWhen(true)] out ServerPlace? place)
    {
        for (var i = _pending.Count - 1; i >= 0; i--)
        {
            var pending = _pending[i];
            if (!pending.Place.IsCompleted)
                continue;

            _pending.RemoveAt(i);
            if (pending.Place is not { IsCompletedSuccessfully: true, Result: { } found })
                continue;

            (offer, place) = (pending.Offer, found);
            return true;
        }

        (offer, place) = (default, null);
        return false;
    }

    public void Clear() => _pending.Clear();

    public void Dispose()
    {
        _disposed.Cancel();
        _disposed.Dispose();
    }

    // Ends at once where no name has to be looked up.
    private async Task<ServerPlace?> FindAsync(string server, string host, ushort port, RelayEntrance? relay)
    {
        if (relay is not null)
            return ServerPlace.Relayed(server, host, port, relay, options.Transport);

        var addresses = await HostAddress.ResolveAsync(host, options, _disposed.Token).ConfigureAwait(false);
        return addresses.Length > 0 ? ServerPlace.Direct(server, host, port, addresses) : null;
    }

    private sealed record Pending(StandbyOffer Offer, Task<ServerPlace?> Place);
}
