using System.Runtime.InteropServices;
using Microsoft.Extensions.Configuration;

namespace PlanetarySurvival.ServiceDefaults;

/// <summary>
/// Gives a program its own Linux session if <c>Process:OwnSession</c> is set. The scheduler (autogroup) divides the cores among sessions first, and Aspire's
/// orchestrator starts all programs in one: there a game server's many busy threads delay the coordinators, and with them failover.
/// </summary>
/// <remarks>The <c>setsid</c> command is no alternative: it may fork, and the AppHost's proof of death needs the program's own process id.</remarks>
internal static partial class ProcessSession
{
    public static void BeginIfConfigured(IConfiguration configuration)
    {
        // Refused only for the leader of a process group, which then keeps its session.
        if (OperatingSystem.IsLinux() && configuration.GetValue<bool>("Process:OwnSession"))
            _ = SetSessionId();
    }

    [LibraryImport("libc", EntryPoint = "setsid")]
    private static partial int SetSessionId();
}
