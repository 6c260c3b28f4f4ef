using System.Text.Json;
using System.Text.RegularExpressions;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Publishing;

public sealed class ManifestTests
{
    /// <summary>What the schema (aspire-8.0.json) asks of the types that occur.</summary>
    private static readonly Dictionary<string, (string[] Required, string[] Optional)> Types = new()
    {
        ["project.v0"] = (["type", "path"], ["args", "env", "bindings"]),
        ["container.v0"] = (["type", "image"], ["entrypoint", "args", "connectionString", "env", "bindings", "bindMounts", "volumes"]),
        ["value.v0"] = (["type", "connectionString"], []),
        ["parameter.v0"] = (["type", "value", "inputs"], ["connectionString"]),
    };

    [Fact]
    public async Task The_manifest_at_the_top_is_what_the_graph_says()
    {
        // Other tests read the source tree meanwhile, but not this folder. The manifest's paths are relative, so they begin one level up.
        var fresh = Path.Combine(Directory.CreateDirectory(SourceRoot.Find("artifacts")).FullName, $"manifest-{Guid.NewGuid():n}.json");

        try
        {
            // As azd and aspirate call it.
            await Published.RunAsync("--publisher", "manifest", "--output-path", fresh);

            // Aspire writes the system's line endings.
            Assert.Equal(File.ReadAllText(SourceRoot.Find("aspire-manifest.json")), File.ReadAllText(fresh).ReplaceLineEndings("\n").Replace("\"../", "\""));
        }
        finally
        {
            File.Delete(fresh);
        }
    }

    [Fact]
    public void The_manifest_has_what_its_schema_asks_for_and_nothing_else()
    {
        foreach (var resource in Resources())
        {
            var type = resource.Value.GetProperty("type").GetString()!;
            Assert.True(Types.TryGetValue(type, out var members), $"{resource.Name}: {type} is not known.");
            var names = resource.Value.EnumerateObject().Select(member => member.Name).ToList();
            Assert.Superset(members.Required.ToHashSet(), names.ToHashSet());
            Assert.Subset(members.Required.Concat(members.Optional).ToHashSet(), names.ToHashSet());

            if (!resource.Value.TryGetProperty("bindings", out var bindings))
                continue;

            foreach (var binding in bindings.EnumerateObject())
            {
                Assert.Contains(binding.Value.GetProperty("protocol").GetString(), new[] { "tcp", "udp" });
                Assert.Contains(binding.Value.GetProperty("transport").GetString(), new[] { "http", "http2", "tcp" });
                Assert.False(string.IsNullOrEmpty(binding.Value.GetProperty("scheme").GetString()));
            }
        }
    }

    /// <summary>Podman and CRI-O do not assume Docker Hub.</summary>
    [Fact]
    public void Every_image_has_a_full_name()
    {
        var containers = Resources().Where(resource => resource.Value.TryGetProperty("image", out _)).ToList();

        Assert.NotEmpty(containers);
        Assert.All(containers, container => Assert.Matches(Launch.ImageTests.FullName, container.Value.GetProperty("image").GetString()));
    }

    /// <summary>azd refuses two external ports, and a container app has at most five beside its main one.</summary>
    [Fact]
    public void Each_resource_fits_a_container_app() => Assert.All(Resources().Where(one => one.Value.TryGetProperty("bindings", out _)), resource =>
    {
        var bindings = resource.Value.GetProperty("bindings").EnumerateObject().Select(binding => binding.Value).ToList();

        Assert.Equal(resource.Name == "gateway" ? 1 : 0, bindings.Count(binding => binding.TryGetProperty("external", out _)));
        Assert.InRange(bindings.DistinctBy(binding => binding.GetProperty("targetPort").GetInt32()).Count(), 1, 6);
    });

    /// <summary>aspirate resolves every scheme to "http", with which the services refuse to start.</summary>
    [Fact]
    public void The_addresses_of_coordinators_have_a_literal_scheme() => Assert.Equal(
        ["https://"], Regex.Matches(Text(), @"""Mesh__Coordinators__\d"": ""([^{]*)").Select(match => match.Groups[1].Value).Distinct());

    [Fact]
    public void Game_servers_are_one_resource_and_voters_are_three()
    {
        var names = Resources().Select(resource => resource.Name).ToList();

        Assert.Equal(["game-server"], names.Where(name => name.StartsWith("game-server", StringComparison.Ordinal)));
        Assert.Equal(3, names.Count(name => name.StartsWith("mesh-coordinator-", StringComparison.Ordinal)));
        Assert.DoesNotContain("bots", names);
        Assert.DoesNotContain("play", names);
    }

    [Fact]
    public async Task Monitoring_is_in_it_and_Prometheus_asks_ports_that_it_has()
    {
        var resources = Resources().ToDictionary(resource => resource.Name, resource => resource.Value);
        var settings = SourceRoot.Find("deploy", "monitoring", "prometheus.yml");
        var targets = Regex.Matches(File.ReadAllText(settings), @"([a-z0-9-]+)(?::|\], type: A, port: )(\d{4})");

        Assert.All(["prometheus", "alertmanager", "grafana"], name => Assert.Equal("container.v0", resources[name].GetProperty("type").GetString()));
        Assert.Equal(6, targets.Count);
        Assert.All(targets, target => Assert.Contains(
            resources[target.Groups[1].Value].GetProperty("bindings").EnumerateObject(),
            binding => binding.Value.GetProperty("targetPort").GetRawText() == target.Groups[2].Value));
        await Published.ToolAsync("promtool", "check", "config", settings);
    }

    [Fact]
    public void Every_expression_points_to_something_that_is_there()
    {
        var resources = Resources().ToDictionary(resource => resource.Name, resource => resource.Value);

        foreach (Match match in Regex.Matches(Text(), @"\{([a-z][a-z0-9-]*)\.([A-Za-z0-9_.-]+)\}"))
        {
            Assert.True(resources.TryGetValue(match.Groups[1].Value, out var resource), match.Value);
            var steps = match.Groups[2].Value.Split('.');

            if (steps is ["bindings", var binding, _])
                Assert.True(resource.GetProperty("bindings").TryGetProperty(binding, out _), match.Value);
            else
                Assert.True(resource.TryGetProperty(steps[0], out _), match.Value);
        }
    }

    private static IEnumerable<JsonProperty> Resources() => JsonDocument.Parse(Text()).RootElement.GetProperty("resources").EnumerateObject();

    private static string Text() => File.ReadAllText(SourceRoot.Find("aspire-manifest.json"));
}
