using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Simulation.State;

/// <summary>
/// How many bits of snapshots a client is sent: as many as the way to it bears, up to a limit. Loss alone is no reason to send less, since radio loses
/// at random; loss with a growing round trip is, since then a queue is full somewhere.
/// </summary>
internal struct SendBudget(int bytesPerSecondMax)
{
    /// <summary>What every way bears: 64 kbit/s.</summary>
    public const int BytesPerSecondMin = 8_000;

    private const uint TicksPerLook = ProtocolLimits.TickRate / 2;
    private const float HeavyLoss = 0.15f;
    private const float LossWithQueue = 0.02f;
    private const float QueueMilliseconds = 40;
    private const float Less = 0.7f;
    private const float More = 1.05f;

    // Of what the transport allows, the rest is left to what is reliable.
    private const float ShareOfPath = 0.8f;

    private float _bytesPerSecond = bytesPerSecondMax;
    private float _roundTripMin = float.MaxValue;
    private uint _look;

    /// <summary>On average. It does not grow when a busy server sends fewer snapshots.</summary>
    public readonly int BitsPerSnapshot => (int)(_bytesPerSecond * 8 / ProtocolLimits.TickRate);

    /// <summary>Follows what the transport measured.</summary>
    public void Follow(uint tick, in ClientPath path)
    {
        if (tick / TicksPerLook == _look)
            return;

        _look = tick / TicksPerLook;

        // The shortest time is forgotten slowly: a route can change for good.
        _roundTripMin = Math.Min(_roundTripMin * 1.002f, path.RoundTripMilliseconds);
        var isCongested = path.LossShare > HeavyLoss ||
            (path.LossShare > LossWithQueue && path.RoundTripMilliseconds > _roundTripMin + QueueMilliseconds);
        var most = Math.Clamp(path.BytesPerSecondMax * ShareOfPath, BytesPerSecondMin, bytesPerSecondMax);
        _bytesPerSecond = Math.Clamp(_bytesPerSecond * (isCongested ? Less : More), BytesPerSecondMin, most);
    }
}
