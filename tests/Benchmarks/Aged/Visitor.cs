using System.Diagnostics;
using System.Numerics;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Samples;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Benchmarks.Aged;

/// <summary>A player with the SDK, which runs on the caller's thread.</summary>
internal sealed class Visitor : IDisposable
{
    public const string Password = "correct horse battery";

    private readonly GameClient _client;
    private readonly Dictionary<uint, ActionResult> _answers = [];

    public Visitor(GatewayClient gateway, string name)
    {
        _client = new GameClient(new PlayerLogin(gateway, name, Password), new GameClientOptions { Game = AgedWorld.Game });
        _client.ActionAnswered += answer => _answers[answer.Number] = answer;
    }

    /// <summary>The time from the password to playing.</summary>
    public TimeSpan Enter()
    {
        _client.Connect();
        return Until(() => _client.State == ClientState.Playing, "plays");
    }

    public void Leave()
    {
        _client.Leave();
        Until(() => _client.State == ClientState.Left, "leaves");
    }

    /// <summary>Needs soil and stone. Throws if something is not possible.</summary>
    public void DropBuildAndKill()
    {
        var storage = _client.Content.Structures.Single(kind => kind.Name == "storage");
        Until(() => _client.IsGameActive && _client.Inventory[(int)Material.Soil] > 0, "has its items");
        DoNearby("drop", place => _client.Drop(place + Vector3.UnitY, Material.Soil, 64));
        DoNearby("build", place => _client.Build(place, storage));
        DoNearby("make a spear", _ => _client.Craft(_client.Content.Recipes.Single(recipe => recipe.Name == "knap a spear")));

        Until(() => CrawlersInReach().Any(), "meets a crawler");
        var crawler = CrawlersInReach().First();
        for (var damage = 0; damage < Health.Full; damage += Fighting.SpearDamage)
            DoNearby("attack", _ => _client.Perform(default(Attack), crawler));

        Until(() => _client.Bodies.ToArray().All(body => body.Id != crawler) && _client.Own<Deaths>().Count == 0, "outlives the crawler");
    }

    public void Dispose() => _client.Dispose();

    private IEnumerable<BodyId> CrawlersInReach() => _client.Bodies.ToArray()
        .Where(body => _client.Read<Health>(body.Id) is not null && Vector3.Distance(body.Centre.Position, _client.Feet) < 3)
        .Select(body => body.Id);

    // Like a player, it tries another side if something is in the way.
    private void DoNearby(string what, Func<Vector3, uint> action)
    {
        var refusals = new List<ActionRefusal>();
        for (var side = 0; side < 6; side++)
        {
            var beside = WorldPosition.From(_client.Position, 2 * new Vector3(MathF.Cos(side), 0, MathF.Sin(side)));
            var number = action(AgedWorld.Planet.Surface(beside).RelativeTo(_client.Origin));
            Until(() => _answers.ContainsKey(number), "gets an answer");
            if (_answers[number].Outcome == ActionOutcome.Done)
                return;

            refusals.Add(_answers[number].Refusal);
        }

        throw new InvalidOperationException($"{_client.Name} cannot {what}: {string.Join(", ", refusals)}.");
    }

    private TimeSpan Until(Func<bool> condition, string what)
    {
        var since = Stopwatch.StartNew();
        for (; !condition(); _client.Update(default))
        {
            if (since.Elapsed.TotalMinutes > 1)
                throw new TimeoutException($"{_client.Name} never {what}: {_client.State}. {_client.Problem}");

            Thread.Sleep(2);
        }

        return since.Elapsed;
    }
}
