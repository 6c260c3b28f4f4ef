using PlanetarySurvival.Hosting.Ports;

namespace PlanetarySurvival.Hosting.Launch;

/// <summary>Refuses a start whose ports are taken, before anything is started.</summary>
internal static class PortCheck
{
    public static void AddPortCheck(this IDistributedApplicationBuilder builder, LocalLaunch launch) =>
        builder.Eventing.Subscribe<BeforeStartEvent>((_, _) =>
        {
            var taken = launch.Ports.Planned.Where(p => !PortClaims.IsFree(p.Port)).ToList();

            if (taken.Count == 0)
                return Task.CompletedTask;

            var lines = taken.Select(p => $"  port {p.Port} ({p.Resource}, {p.Endpoint}) is in use{PortHolder.Describe(p.Port)}");

            throw new DistributedApplicationException(
                "Nothing was started, because required ports are in use:" + Environment.NewLine
                + string.Join(Environment.NewLine, lines) + Environment.NewLine
                + launch.Settings.Spell(
                    "Stop the processes that use them, or start with --ports free, which prints the chosen addresses."));
        });
}
