using System.Runtime.InteropServices;

namespace PlanetarySurvival.ServiceDefaults;

/// <summary>
/// Gives a program its own Linux session if the variable <c>Process__OwnSession</c> is "true". The scheduler (autogroup) divides the cores among sessions
/// first, and Aspire's orchestrator starts all programs in one: there busy game servers delay a failover.
/// </summary>
/// <remarks>The <c>setsid</c> command is no alternative: it may fork, and the AppHost's proof of death needs the program's own process id.</remarks>
internal static class ProcessSession
{
    public static void BeginIfConfigured()
    {
        // Refused only for the leader of a process group, which then keeps its session.
        if (HostPlatform.IsLinux && Environment.GetEnvironmentVariable("Process__OwnSession") == "true")
            _ = SetSessionId();
    }

    [DllImport("libc", EntryPoint = "setsid")]
    private static extern int SetSessionId();
}
