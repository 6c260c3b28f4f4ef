using System.Collections.Concurrent;
using PlanetarySurvival.Engine;

namespace PlanetarySurvival.Native;

/// <summary>The open clients by handle. No exception leaves a call, because it would end the host's process.</summary>
internal static class Clients
{
    private static readonly ConcurrentDictionary<ulong, NativeClient> ByHandle = [];
    private static ulong s_lastHandle;

    /// <summary>The clock of new clients. Tests replace it.</summary>
    public static TimeProvider Time { get; set; } = TimeProvider.System;

    public static ulong Open(in Options options)
    {
        var handle = Interlocked.Increment(ref s_lastHandle);
        ByHandle[handle] = new NativeClient(options, Time);
        return handle;
    }

    /// <summary>The arguments are passed on instead of captured, so that a call allocates nothing.</summary>
    public static Status Call<TArguments>(TArguments arguments, Func<TArguments, Status> call)
    {
        try
        {
            return call(arguments);
        }
        catch (Exception problem)
        {
            return LastError.Of(problem);
        }
    }

    public static Status Call<TArguments>(ulong handle, TArguments arguments, Func<NativeClient, TArguments, Status> call) =>
        Call((handle, arguments, call), static all =>
        {
            if (!ByHandle.TryGetValue(all.handle, out var client))
                return Stale(all.handle);

            lock (client.CallLock)
                return ByHandle.ContainsKey(all.handle) ? all.call(client, all.arguments) : Stale(all.handle);
        });

    public static Status Close(ulong handle) => Call(handle, handle, static (client, handle) =>
    {
        ByHandle.TryRemove(handle, out _);
        client.Dispose();
        return Status.Ok;
    });

    /// <summary>Closes every client even if one fails. A handle that another thread has just closed is no error.</summary>
    public static Status CloseAll() => Call(0, static _ =>
        ByHandle.Keys.Select(Close).Where(status => status != Status.StaleHandle).Append(Status.Ok).Min());

    private static Status Stale(ulong handle) => LastError.Set(Status.StaleHandle, $"The client {handle} is closed, or was never opened.");
}
