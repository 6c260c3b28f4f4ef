using System.Diagnostics;

namespace PlanetarySurvival.Gateway.Passwords;

/// <summary>Hashing of passwords.</summary>
internal static class PasswordsSetup
{
    /// <summary>Each thread needs 19 MiB while it hashes.</summary>
    private const int ThreadsMax = 8;

    public static void AddPasswords(this WebApplicationBuilder builder)
    {
        // In Development the whole mesh shares the machine and keeps it busy while it starts: at low priority a login then takes seconds.
        builder.Services.AddSingleton(_ => new PasswordQueue(ThreadsFor(Environment.ProcessorCount, DoesPriorityProtectRelay()))
        {
            HasLowPriority = !builder.Environment.IsDevelopment(),
        });
        builder.Services.AddHostedService(services => services.GetRequiredService<PasswordQueue>());
    }

    /// <summary>Hashing takes all cores if it gives way to the relay, and otherwise leaves it one.</summary>
    internal static int ThreadsFor(int cores, bool givesWay) => Math.Clamp(givesWay ? cores : cores - 1, 1, ThreadsMax);

    // A container that has used up its CPU limit is paused with all its threads, whatever their priority.
    private static bool DoesPriorityProtectRelay()
    {
        using var process = Process.GetCurrentProcess();
        return OperatingSystem.IsLinux() && Environment.ProcessorCount >= nint.PopCount(process.ProcessorAffinity);
    }
}
