using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Tests.Rules;
using PlanetarySurvival.Simulation.Tests.Scenarios;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.Testing;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Tests.Snapshots;

public sealed class SceneCollectorTests
{
    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, Soak.IsOn ? 40 : 2)];

    [Theory]
    [Trait("Tier", "2")]
    [MemberData(nameof(Seeds))]
    public void The_scene_follows_every_change_although_most_ticks_skip_what_rests(int seed)
    {
        var random = new Random(seed);
        var mesh = new Scenario(servers: 2, seed);
        var (lastId, visited, skipped) = (0ul, 0, 0);
        var wrong = new HashSet<(string Server, ulong Body)>();
        mesh.Run(200);
        for (var player = 1ul; player <= 4; player++)
            mesh.Join(player);
        for (var i = 0; i < 60; i++)
            Lay();

        for (var round = 0; round < 40; round++)
        {
            Change();
            mesh.Run(random.Next(3, 120), Check);
        }

        Assert.True(skipped > visited, $"{skipped} bodies were skipped and {visited} visited");

        // A structure may begin in a neighbouring region, from which it is then transferred.
        void Lay()
        {
            var place = GameRig.Beside(random.Next(-60, 60) + 0.5, random.Next(-60, 60) + 0.5);
            var isDrop = random.Next(2) == 0;
            var entity = isDrop
                ? EntityRecord.AtRest(new BodyId(++lastId), Material.Sand, 64, Vertical.Above(place, 0.5))
                : LockedHabitat.Built(++lastId, "storage", place);
            var home = isDrop ? entity.Centre : entity.Centre.Offset(random.Next(-30, 30) * WorldPosition.UnitsPerMetre, 0, 0);
            if (mesh.Acting().Any(one => one.Region.Id.Contains(home)))
                mesh.Lay(RegionId.At(home), entity);
        }

        void Change()
        {
            OwnedRegion[] regions = [.. mesh.Acting().Select(one => one.Region).Where(one => one.Entities.BodyCount > 0)];
            var region = regions[random.Next(regions.Length)];
            var id = region.Entities.IdOf(random.Next(region.Entities.BodyCount));
            switch (random.Next(5))
            {
                case 0:
                    mesh.Move(region.Id);
                    break;
                case 1 when region.TryGetResident(id, out _):
                    region.Entities.Remove(id);
                    break;
                case 2 or 3 when region.TryGetResident(id, out var drop) && drop.IsDrop:
                    var velocity = new Vector3(random.Next(-15, 15), 5, random.Next(-15, 15));
                    region.Entities.Change(drop with { Body = drop.Body with { Velocity = velocity } });
                    break;
                default:
                    Lay();
                    break;
            }
        }

        // The stages after the snapshots can hand a region over, so the scene may be one tick behind.
        void Check()
        {
            var former = wrong;
            wrong = [];
            foreach (var server in mesh.Servers.Values)
            {
                var (scene, copies) = server.Simulation.Shown;
                var viewers = server.Simulation.Players.All.Where(player => player.Client is { Welcomed: true }).ToList();
                var known = server.Simulation.Regions.Where(region => region.IsAuthoritative)
                    .SelectMany(region => Enumerable.Range(0, region.Entities.BodyCount).Select(row => region.Entities[row]))
                    .Concat(copies.Copies.Select(copy => copy.Entity)).ToLookup(entity => entity.Body.Id.Value, entity => entity.Centre);
                var shown = scene.Entities.ToArray().Index().Where(row => row.Item is { IsPresent: true, Kind: not EntityKind.Avatar })
                    .ToDictionary(row => scene.TraitsOf(row.Index).Id, row => row.Item);
                var missing = known.Where(body => !shown.ContainsKey(body.Key) &&
                    viewers.Exists(viewer => viewer.Place.DistanceMetres(body.First()) < 150)).Select(body => body.Key);
                var outdated = shown.Keys.Where(id => !known[id].Any(place => GridPlace.Of(place) == shown[id].Place));
                wrong.UnionWith(missing.Concat(outdated).Select(id => (server.Name, id)));
                visited += shown.Values.Count(body => body.Tick == scene.Tick);
                skipped += shown.Values.Count(body => body.Tick != scene.Tick);
            }

            Assert.False(wrong.Overlaps(former), $"{mesh.At}: the scenes are wrong about {string.Join(", ", wrong.Intersect(former))}");
        }
    }
}
