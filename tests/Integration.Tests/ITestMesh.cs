using Npgsql;
using PlanetarySurvival.Ops.Tests;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests;

/// <summary>A running mesh as players and operators reach it, whether its services are processes or run in this one.</summary>
public interface ITestMesh
{
    HttpClient Gateway { get; }

    /// <summary>The address of the browser client.</summary>
    Uri Play { get; }

    /// <summary>The data folder, in which <c>ops</c> finds the mesh.</summary>
    string Folder { get; }

    /// <summary>The number of game servers.</summary>
    int Servers { get; }

    Task<NpgsqlDataSource> OpenDatabaseAsync();

    /// <summary>What helps to explain a wait that has timed out.</summary>
    Task<string> DiagnoseAsync();
}

public static class TestMeshQueries
{
    extension(ITestMesh mesh)
    {
        public async Task<Mesh> MeshAsync() =>
            await mesh.Gateway.GetFromJsonAsync<Mesh>("/v1/mesh") ?? throw new InvalidOperationException("The gateway answered nothing.");

        /// <summary>Asks the gateway for the mesh until a condition holds.</summary>
        public async Task<Mesh> UntilAsync(Func<Mesh, bool> condition, string what)
        {
            Mesh? now = null;
            try
            {
                await Wait.UntilAsync(async () => condition(now = await mesh.MeshAsync()), what);
                return now!;
            }
            catch (TimeoutException problem)
            {
                throw new TimeoutException($"{problem.Message} {await mesh.DiagnoseAsync()}", problem);
            }
        }

        /// <summary>Waits until nobody plays, every server has regions, and every region is open and has a replica if it can.</summary>
        public Task UntilSettledAsync() => mesh.UntilAsync(
            now => now is { Leader: not null, Players: 0 } &&
                now.Regions.All(region => region.Open && (region.Backup is not null || mesh.Servers == 1)) &&
                now.Servers.Count(server => server is { State: "ready", Regions: > 0 }) == mesh.Servers,
            "a settled mesh without players");

        /// <summary>Runs <c>ops</c> against the mesh, asserts that it succeeds, and returns its output.</summary>
        public async Task<string> OpsAsync(params string[] args)
        {
            var run = await OpsRun.OfProgramAsync([.. args, "--data", mesh.Folder]);
            Assert.True(run.Code == 0, run.Output + run.Errors);
            return (run.Output + run.Errors).TrimEnd();
        }
    }
}

/// <summary>What GET /v1/mesh says.</summary>
public sealed record Mesh(
    string? Leader, long Term, long Revision, long Players, long Transfers, long Disconnects,
    IReadOnlyList<MeshServer> Servers, IReadOnlyList<MeshRegion> Regions);

/// <summary>A server in the mesh.</summary>
public sealed record MeshServer(string Name, string State, long Players, long Regions);

/// <summary>A region in the mesh.</summary>
public sealed record MeshRegion(string Id, string? Owner, string? Backup, long Epoch, long Players, bool Open, MeshClosure? Closed);

/// <summary>Why a region stays closed.</summary>
public sealed record MeshClosure(string Reason);
