using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Simulation.Visibility;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Tests.Snapshots;

public sealed class RestingBodiesTests
{
    [Fact]
    [Trait("Tier", "2")]
    public void The_scene_is_the_same_as_if_every_body_were_shown_in_every_tick()
    {
        var random = new Random(1);
        Scene plain = new(), quick = new();
        var resting = new Dictionary<BodyRecord, SceneRow>();
        var bodies = Enumerable.Range(1, 30).Select(NewBody).ToList();
        var kept = 0;

        for (var tick = 1u; tick <= 5_000; tick++)
        {
            Change(tick);
            plain.Begin(tick);
            quick.Begin(tick);

            // Without clients nothing is shown.
            foreach (var body in tick % 1_000 == 0 ? [] : bodies)
            {
                var traits = new EntityTraits(EntityKind.Ball, body.Id.Value, default, 1, 1, 1);
                var frame = new EntityFrame(GridPlace.Of(body.Place), (uint)body.Rotation.X, false, default);
                plain.Show(traits, frame);
                if (quick.TryKeep(resting.GetValueOrDefault(body)))
                    kept++;
                else if (quick.Show(traits, frame) is { } row)
                    resting[body] = new SceneRow(row, quick.Entities[row].Serial);
            }

            plain.End();
            quick.End();
            Assert.Equal(plain.Woken, quick.Woken);
            Assert.Equal(plain.GoneTick, quick.GoneTick);
            Assert.Equal(RowsOf(plain, (int)(tick % 64)), RowsOf(quick, (int)(tick % 64)));
        }

        Assert.InRange(kept, 50_000, 150_000);

        void Change(uint tick)
        {
            var index = random.Next(bodies.Count);
            switch (random.Next(100))
            {
                case < 5:
                    bodies[index] = bodies[index] with { X = bodies[index].X + 1 };
                    break;
                case < 8:
                    bodies[index] = bodies[index] with { Rotation = new(tick, 0, 0, 0) };
                    break;
                case 8:
                    bodies.RemoveAt(index);
                    bodies.Insert(random.Next(bodies.Count), NewBody((int)tick + 100));
                    break;
            }
        }
    }

    private static BodyRecord NewBody(int id) => BodyRecord.AtRest(new BodyId((ulong)id), BodyShape.Sphere(0.1f), 1, id, 8_000, 0);

    private static IEnumerable<object> RowsOf(Scene scene, int age) => scene.Entities.ToArray().Select((entity, row) => entity.IsPresent
        ? (object)(scene.TraitsOf(row), entity.Serial, scene.Before(row, 0), scene.Before(row, age), entity.IsAtRest, entity.Speed)
        : "gone");
}
