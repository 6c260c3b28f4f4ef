using System.Globalization;
using Google.Protobuf;
using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;
using PlanetarySurvival.MeshCoordinator.Registration;
using PlanetarySurvival.Simulation.State;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.Benchmarks.Planner;

/// <summary>What it costs to tell a thousand servers of a change of the map: bytes of an answer, and the time of both sides.</summary>
internal static class MapFigures
{
    private const int Servers = 1_000;
    private const int Regions = 20_000;
    private const int Players = 50_000;
    private const int Rounds = 200;

    public static int Run()
    {
        Console.WriteLine($"{Servers} servers, {Regions} regions; milliseconds of thread time, median and maximum");
        Console.WriteLine($"{"",-40}  {"KB",8}  {"encode",16}  {"encode again",16}  {"decode",16}");
        var mesh = new LargeMesh(Servers, Regions, Players);
        mesh.Settle();

        // The first states compile.
        Print("", Rounds, mesh, Walk, isShown: false);
        Print("full map", 20, mesh, Walk, knowsNothing: true);
        Print("one region changes", Rounds, mesh, round => mesh.Carry([Toggled(mesh.State, round)]));
        Print("a round with moving players", Rounds, mesh, Walk);
        Print("a server crashes, its regions fail over", Rounds, mesh, round =>
        {
            mesh.Kill(round);
            mesh.Carry(MeshPlanner.Plan(mesh.State, mesh.Reports, mesh.Rules, mesh.Now));
        });
        return 0;

        void Walk(int round)
        {
            mesh.Walk();
            mesh.Carry(MeshPlanner.Plan(mesh.State, mesh.Reports, mesh.Rules, mesh.Now));
        }
    }

    private static void Print(string what, int rounds, LargeMesh mesh, Action<int> change, bool knowsNothing = false, bool isShown = true)
    {
        var maps = new MeshMapView();
        var known = Read(maps.IfNewer(mesh.State, 0, 0)!.ToByteArray(), MeshView.Empty);
        var (bytes, made, again, read) = (new List<double>(), new List<double>(), new List<double>(), new List<double>());
        for (var round = 0; round < rounds; round++)
        {
            change(round);
            var before = knowsNothing ? MeshView.Empty : known;
            var message = Array.Empty<byte>();
            made.Add(PlannerFigures.Millis(() => message = maps.IfNewer(mesh.State, before.Revision, before.Mark)?.ToByteArray() ?? []));
            if (message.Length == 0)
                continue;

            again.Add(PlannerFigures.Millis(() => message = maps.IfNewer(mesh.State, before.Revision, before.Mark)!.ToByteArray()));
            read.Add(PlannerFigures.Millis(() => known = Read(message, before)));
            bytes.Add(message.Length / 1e3);
        }

        if (isShown)
            Console.WriteLine($"{what,-40}  {Median(bytes),8:0.0}  {Both(made),16}  {Both(again),16}  {Both(read),16}");
    }

    private static MeshCommand Toggled(MeshState state, int round)
    {
        var region = state.Regions.Values.Where(region => region is { Open: true, Backup: not null }).ElementAt(round);
        return new MeshCommand.SetSynced(region.Id, region.Epoch, region.Backup!.Value.Incarnation, !region.BackupSynced);
    }

    private static MeshView Read(byte[] map, MeshView known) => MeshMapReading.TryRead(Wire.MeshMap.Parser.ParseFrom(map), known, out var read)
        ? read
        : throw new InvalidOperationException($"{map.Length} bytes of a map cannot be read.");

    private static double Median(List<double> values) => values.Order().ElementAt(values.Count / 2);

    private static string Both(List<double> millis) => string.Create(CultureInfo.InvariantCulture, $"{Median(millis):0.00} / {millis.Max():0.00}");
}
