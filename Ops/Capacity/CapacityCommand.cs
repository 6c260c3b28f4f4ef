using System.CommandLine;
using Spectre.Console;

namespace PlanetarySurvival.Ops.Capacity;

/// <summary><c>ops capacity</c>. The default prices are those of AWS in us-east-1, with c5.2xlarge and gp3.</summary>
internal static class CapacityCommand
{
    private const int NumberMax = 1_000_000;

    /// <param name="output">For the table.</param>
    /// <param name="errors">For what went wrong.</param>
    public static Command Create(IAnsiConsole output, IAnsiConsole errors)
    {
        var players = Whole("--players", 1000, least: 0, "Peak number of concurrent players.");
        var perServer = Whole("--players-per-server", 40, least: 1, "Players per game server at which the autoscaler adds a server.");
        var presence = Number("--presence", 1, "Average players as a fraction of the peak (0 to 1). Affects only the traffic.", most: 1);
        var node = Number("--node-price", 0.34, "Dollars per hour for a node with eight cores and 16 GiB.");
        var storage = Number("--storage-price", 0.08, "Dollars per GiB of storage per month.");
        var traffic = Number("--traffic-price", 0.09, "Dollars per GB sent to players.");
        var balancer = Number("--balancer-price", 16.2, "Dollars per load balancer per month.");

        return new Command("capacity", "Estimates resources and monthly cost for a number of players, from measured usage per player.")
        {
            players, perServer, presence, node, storage, traffic, balancer, Showing.Json,
        }.Running(errors, (parsed, _) =>
        {
            var prices = new Prices(parsed.GetValue(node), parsed.GetValue(storage), parsed.GetValue(traffic), parsed.GetValue(balancer));
            var plan = CapacityPlan.Of(parsed.GetValue(players), parsed.GetValue(perServer), parsed.GetValue(presence), prices);
            output.Show(parsed, plan, shown => TableOf(shown, prices));
            return Task.CompletedTask;
        });
    }

    private static Option<int> Whole(string name, int standard, int least, string what) =>
        new(name) { Description = what, DefaultValueFactory = _ => standard, CustomParser = result => Arguments.Whole(result, least, NumberMax) };

    private static Option<double> Number(string name, double standard, string what, int most = NumberMax) =>
        new(name) { Description = what, DefaultValueFactory = _ => standard, CustomParser = result => Arguments.Number(result, most) };

    private static Table TableOf(CapacityPlan plan, Prices prices) => Cells.New("Resource", "Amount", "Unit price", "Per month")
        .AddRow("game servers", $"{plan.GameServers}")
        .AddRow("gateways", $"{plan.Gateways}")
        .AddRow("cores", $"{plan.Cores}; players use {plan.CoresBusy}")
        .AddRow("memory", $"{plan.MemoryGibibytes} GiB")
        .AddRow("nodes", $"{plan.Nodes}", $"${prices.NodeHour} per hour", $"${plan.Dollars.Nodes:N0}")
        .AddRow("storage", $"{plan.StorageGibibytes} GiB", $"${prices.StorageMonth} per GiB", $"${plan.Dollars.Storage:N0}")
        .AddRow("traffic", $"{plan.MegabitsOut:N0} Mbit/s, {plan.TerabytesOut} TB", $"${prices.Gigabyte} per GB", $"${plan.Dollars.Traffic:N0}")
        .AddRow("traffic between servers", $"{plan.MegabitsBetweenServers:N0} Mbit/s")
        .AddRow("database writes", $"{plan.DatabaseRows:N0} rows a second")
        .AddRow("load balancers", "2", $"${prices.BalancerMonth} each", $"${plan.Dollars.Balancers:N0}")
        .AddRow("total", "", "", $"${plan.Dollars.Total:N0}");
}
