namespace PlanetarySurvival.Simulation.Core;

internal delegate void FrameHandler<TFrame>(string from, in TFrame frame);

internal delegate void BodyHandler<TFrame>(string from, in TFrame frame, ReadOnlySpan<byte> body);

/// <summary>A feature that handles peer frames.</summary>
internal interface IFrameReceiver
{
    void Register(FrameRouter frames);
}

/// <summary>Reads each peer frame, and passes it to the handler of its kind. Handlers are registered before the first tick.</summary>
internal sealed class FrameRouter
{
    private readonly Route?[] _routes = new Route?[byte.MaxValue + 1];

    private delegate bool Receiver(string from, ReadOnlySpan<byte> bytes);

    /// <summary>The frames that were dropped, because their kind is unknown or their fields are malformed.</summary>
    public long Unreadable { get; private set; }

    public IEnumerable<Type> Types => _routes.OfType<Route>().Select(route => route.Type);

    public void On<TFrame>(FrameHandler<TFrame> handler)
        where TFrame : struct, IPeerFrame<TFrame> => Add<TFrame>(hasBody: false, (from, in frame, _) => handler(from, frame));

    public void On<TFrame>(BodyHandler<TFrame> handler)
        where TFrame : struct, IPeerFrame<TFrame> => Add(hasBody: true, handler);

    public bool IsUrgent(ReadOnlySpan<byte> bytes) => RouteOf(bytes) is { IsUrgent: true };

    public bool MayBeRelayed(ReadOnlySpan<byte> bytes) => RouteOf(bytes) is { MayBeRelayed: true };

    public bool IsDroppable(ReadOnlySpan<byte> bytes) => RouteOf(bytes) is { IsDroppable: true };

    public void Receive(string from, ReadOnlySpan<byte> bytes)
    {
        if (RouteOf(bytes)?.Receive(from, bytes) != true)
            Unreadable++;
    }

    private Route? RouteOf(ReadOnlySpan<byte> bytes) => bytes.IsEmpty ? null : _routes[bytes[0]];

    private void Add<TFrame>(bool hasBody, BodyHandler<TFrame> handler)
        where TFrame : struct, IPeerFrame<TFrame>
    {
        if (_routes[TFrame.Kind] is { } taken)
            throw new InvalidOperationException($"{typeof(TFrame).Name} and {taken.Type.Name} both have the kind {TFrame.Kind}.");

        _routes[TFrame.Kind] = new Route(typeof(TFrame), TFrame.IsUrgent, TFrame.MayBeRelayed, TFrame.IsDroppable, (from, bytes) =>
        {
            if (PeerFrames.Read<TFrame>(bytes, out var body) is not { } frame || !(hasBody || body.IsEmpty))
                return false;
            handler(from, frame, body);
            return true;
        });
    }

    private sealed record Route(Type Type, bool IsUrgent, bool MayBeRelayed, bool IsDroppable, Receiver Receive);
}
