using System.Runtime.CompilerServices;

namespace PlanetarySurvival.Simulation.Core;

/// <summary>A region, player or client. Later folders keep their own state of it in its parts.</summary>
internal abstract class PartHolder
{
    internal InlineArray8<object?> Slots;
}

/// <summary>
/// The key to one folder's state of each region, player or client. The folder offers it as an extension property, which earlier folders
/// cannot name. The state is created at its first use, and ends with its holder.
/// </summary>
internal sealed class Part<THolder, TState>(Func<THolder, TState> create)
    where THolder : PartHolder
    where TState : class
{
#pragma warning disable RS0030 // Simulations on several threads share the keys. No decision depends on a slot's number.
    private readonly int _slot = Interlocked.Increment(ref PartCount<THolder>.Value) - 1;
#pragma warning restore RS0030

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public TState Of(THolder holder) => Unsafe.As<TState>(holder.Slots[_slot] ??= create(holder));

    public void Discard(THolder holder) => holder.Slots[_slot] = null;
}

internal static class PartCount<THolder>
{
    public static int Value;
}
