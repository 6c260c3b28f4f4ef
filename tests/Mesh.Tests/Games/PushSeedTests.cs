using System.Numerics;
using PlanetarySurvival.Game;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Mesh_Tests.Games;

/// <summary>Players are thrown up again and again while servers fail. Each push must end in one landing, at the push's speed.</summary>
public sealed class PushSeedTests
{
    private const float Speed = 3;

    [Fact]
    [Trait("Tier", "2")]
    public void No_trouble_loses_or_doubles_a_push() => MeshSimulator.For<Trampoline>()
        .WithBot(-2, 150, bot => bot.Towards(bot.Tick / 200 % 2 == 0 ? 20 : -20, 150))
        .WithBot(2, 160, _ => default)
        .Always("no push is doubled", world => world.All<Bounces>().All(one => !one.Value.WasDoubled))
        .Always("no push is lost", world => world.All<Bounces>().All(one => one.Value.TicksWaited < 900))
        .Sometimes("both land five times", world => world.All<Bounces>().Count(one => one.Value.Landings >= 5) == 2)
        .Run(Soak.Or(20, 300));

    [Component(1, Seen.Never)]
    private record struct Bounces(uint Pushes, uint Landings, uint TicksWaited, bool WasDoubled, bool HasLoggedIn);

    private sealed class Trampoline : IGame
    {
        public string Name => "Trampoline";

        public void Define(GameBuilder game)
        {
            game.Players.With<Bounces>();
            game.Every<Bounces>(ticks: 30, Bounce);
            game.OnLanded(Land);
            game.OnLoggedIn(c => c.Get<Bounces>().HasLoggedIn = true);
        }

        // The simulator's own players fall into the holes that they dig.
        private static bool IsBot(GameContext c) => c.Self.Id.Value > 100;

        private static void Bounce(GameContext c, ref Bounces bounces)
        {
            if (!IsBot(c))
                return;

            bounces.TicksWaited += 30;

            // The game hears of no landing on a server that has yet to learn of its activation.
            if (bounces is { HasLoggedIn: true, TicksWaited: >= 450 })
                bounces.Landings = bounces.Pushes;
            if (bounces.Pushes > bounces.Landings || bounces is { Pushes: 0, TicksWaited: < 180 })
                return;

            bounces.Pushes++;
            bounces.TicksWaited = 0;
            bounces.HasLoggedIn = false;
            c.Push(Speed * Vector3.Normalize(c.Self.Place.RelativeTo(default)));
        }

        private static void Land(GameContext c, float speed)
        {
            if (!IsBot(c))
                return;

            ref var bounces = ref c.Get<Bounces>();
            bounces.Landings++;
            bounces.WasDoubled |= bounces.Landings > bounces.Pushes || speed > 1.2f * Speed;
        }
    }
}
