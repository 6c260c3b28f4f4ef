using CsCheck;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Tests.Mesh;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.MeshCoordinator.Tests.Planning;

/// <summary>Meshes of any size with any crowds. CsCheck prints the seed of one that fails.</summary>
public sealed class RandomMeshTests
{
    private static readonly Gen<(int Servers, (int X, int Z, int Players)[] Crowds)> Mesh =
        Gen.Select(Gen.Int[2, 7], Gen.Select(Gen.Int[-3, 3], Gen.Int[-3, 3], Gen.Int[0, 90]).Array[0, 12]);

    [Fact]
    public void Whatever_players_do_owner_and_backup_are_different_servers_and_a_mesh_whose_players_stay_comes_to_rest() => Mesh.Sample(
        made =>
        {
            var mesh = new PlannedMesh(Given.Servers(made.Servers));
            foreach (var (x, z, players) in made.Crowds)
            {
                mesh.Wanted.Add(new RegionId(0, x, 3, z));
                mesh.Players[new RegionId(0, x, 3, z)] = players;
            }

            // Enough for every region to have been divided, moved and rested a few times.
            mesh.Pass(TimeSpan.FromMinutes(10));
            var settled = mesh.State;
            mesh.Pass(TimeSpan.FromMinutes(2));

            return ReferenceEquals(settled, mesh.State) && mesh.State.Regions.Values.All(r => r is { Open: true, BackupSynced: true } && r.Backup != r.Owner) &&
                mesh.State.Regions.Values.Select(r => r.Owner).Distinct().Count() == made.Servers;
        },
        iter: Soak.Or(1, 5));

    [Fact]
    public void Backups_are_in_another_zone_wherever_there_is_one() => Gen.Select(Gen.Int[2, 6], Gen.Int[2, 3]).Sample(
        (servers, zones) =>
        {
            var mesh = new PlannedMesh(Given.Servers(servers)) { ZoneOf = server => $"zone-{server.Name[^1] % Math.Min(zones, servers)}" };

            mesh.Pass(TimeSpan.FromMinutes(1));

            return mesh.State.Regions.Values.All(r => Zone(r.Owner) != Zone(r.Backup!.Value));

            string Zone(MeshCoordinator.Mesh.Holder holder) => mesh.ZoneOf(mesh.State.Servers[holder.Server]);
        },
        iter: 5, threads: 1);
}
