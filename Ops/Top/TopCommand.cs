using System.CommandLine;
using Spectre.Console;
using Spectre.Console.Rendering;

namespace PlanetarySurvival.Ops.Top;

/// <summary><c>ops top</c>: how the mesh is, each second anew.</summary>
internal static class TopCommand
{
    private const string Keys = "Sort by [bold]n[/]ame, [bold]p[/]layers, [bold]r[/]egions, [bold]b[/]usy, [bold]t[/]ick, [bold]c[/]ores, [bold]m[/]emory, "
        + "[bold]s[/]ends; [bold]q[/]uit";

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan KeyInterval = TimeSpan.FromMilliseconds(50);

    /// <param name="output">For the tables.</param>
    /// <param name="errors">For what went wrong.</param>
    public static Command Create(IAnsiConsole output, IAnsiConsole errors)
    {
        var sort = new Option<TopOrder>("--sort")
        {
            Description = "The column to sort servers by. Numbers are sorted in descending order.",
            DefaultValueFactory = _ => TopOrder.Busy,
            CustomParser = Arguments.Name<TopOrder>,
        };
        var once = new Option<bool>("--once") { Description = "Prints once and exits. Implied by --json and by a non-interactive terminal." };
        return new Command("top", "Shows server load, the busiest regions and firing alerts, refreshed every second.") { sort, once, Showing.Json }
            .Asking(MeshApi.CoordinatorOptions)
            .Running(errors, async (parsed, cancellation) =>
            {
                using var gateway = MeshApi.OfGateway(parsed);
                using var coordinators = MeshApi.OfCoordinators(parsed);
                var order = parsed.GetValue(sort);
                if (!parsed.GetValue(once) && !parsed.GetValue(Showing.Json) && output.Profile.Capabilities.Interactive)
                {
                    await WatchAsync(output, order, () => TopReport.ReadAsync(gateway, coordinators, cancellation), cancellation);
                    return;
                }

                output.Show(
                    parsed, await TopReport.ReadAsync(gateway, coordinators, cancellation),
                    report => TopTables.Of(report, order, output.Profile.Height));
            });
    }

    /// <summary>Goes on while the gateway is away: that is when one watches.</summary>
    private static async Task WatchAsync(IAnsiConsole output, TopOrder order, Func<Task<TopReport>> read, CancellationToken cancellation)
    {
        try
        {
            await output.Live(new Text("")).Overflow(VerticalOverflow.Crop).StartAsync(async live =>
            {
                while (true)
                {
                    live.UpdateTarget(new Rows(new Markup(Keys), await PageAsync()));
                    if (await KeyAsync(output, cancellation) is not { } key)
                        continue;
                    if (key == 'q')
                        return;

                    order = Enum.GetValues<TopOrder>().FirstOrDefault(one => char.ToLowerInvariant($"{one}"[0]) == key, order);
                }
            });
        }
        catch (OperationCanceledException) when (cancellation.IsCancellationRequested)
        {
            // Ctrl+C is how watching ends, too.
        }

        async Task<IRenderable> PageAsync()
        {
            try
            {
                return TopTables.Of(await read(), order, output.Profile.Height);
            }
            catch (CommandException problem)
            {
                return new Text(problem.Message, new Style(Color.Red));
            }
        }
    }

    /// <summary>The next key, or null once it is time to look again.</summary>
    private static async Task<char?> KeyAsync(IAnsiConsole output, CancellationToken cancellation)
    {
        for (var waited = TimeSpan.Zero; waited < Interval; waited += KeyInterval)
        {
            if (!Console.IsInputRedirected && output.Input.IsKeyAvailable())
                return output.Input.ReadKey(intercept: true)?.KeyChar;
            await Task.Delay(KeyInterval, cancellation);
        }

        return null;
    }
}
