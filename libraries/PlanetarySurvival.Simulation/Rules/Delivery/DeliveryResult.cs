namespace PlanetarySurvival.Simulation.Rules;

/// <summary>What came of an attempt to deliver a message or timer. Unless it is done, nothing has changed.</summary>
internal enum DeliveryResult
{
    Done,

    /// <summary>The recipient is not in this region.</summary>
    NotHere,

    /// <summary>The handler has refused it, or the recipient has none.</summary>
    Refused,

    /// <summary>The recipient cannot take anything now, or this tick has done enough. No operator could help.</summary>
    Busy,

    /// <summary>The handler lacks room, or waits for something else.</summary>
    Delayed,

    /// <summary>The handler throws, is switched off, or is not part of this build.</summary>
    Failed,
}

internal static class DeliveryResults
{
    private const uint Second = ProtocolLimits.TickRate;

    /// <summary>The ticks until the next attempt. They grow with those that have passed since the first one.</summary>
    public static uint PauseAfter(this DeliveryResult delivery, uint waited) => delivery switch
    {
        DeliveryResult.Failed => Math.Clamp(waited / 8, Second, 60 * Second),
        DeliveryResult.Delayed => Math.Clamp(waited / 8, 6, 5 * Second),
        _ => Math.Clamp(waited / 8, 6, Second),
    };
}
