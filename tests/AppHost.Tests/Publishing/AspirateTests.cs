using System.Text.Json.Nodes;
using k8s;
using k8s.Models;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Publishing;

/// <summary>The patch in <c>deploy/aspirate</c>, over what aspirate 9.1 makes of the manifest: no protocols, one replica, 1 GiB.</summary>
[Trait("Tier", "2")]
public sealed class AspirateTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("aspirate-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task What_aspirate_loses_is_put_back()
    {
        var objects = await ApplyAsync();

        var servers = objects.OfType<V1Deployment>().Single(d => d.Name() == "game-server");
        var container = servers.Spec.Template.Spec.Containers.Single();
        Assert.Equal(3, servers.Spec.Replicas);
        Assert.Equal(["game", "gossip"], container.Ports.Where(port => port.Protocol == "UDP").Select(port => port.Name));
        Assert.Equal(6, container.Ports.Count);
        Assert.Equal(["metadata.name", "status.podIP", "status.podIP"], container.Env.Select(variable => variable.ValueFrom.FieldRef.FieldPath));
        Assert.Equal("/data", container.VolumeMounts.Single().MountPath);
        var service = objects.OfType<V1Service>().Single(s => s.Name() == "game-server");
        Assert.Equal([7777, 7946], service.Spec.Ports.Where(port => port.Protocol == "UDP").Select(port => port.Port));
        Assert.Equal("UDP", objects.OfType<V1Service>().Single(s => s.Name() == "gateway-edge").Spec.Ports.Single().Protocol);

        foreach (var voter in objects.OfType<V1Deployment>().Where(d => d.Name().StartsWith("mesh-coordinator-", StringComparison.Ordinal)))
        {
            var claim = voter.Spec.Template.Spec.Volumes.Single().PersistentVolumeClaim.ClaimName;
            Assert.Contains(objects.OfType<V1PersistentVolumeClaim>(), one => one.Name() == claim);
            Assert.Equal(1000, voter.Spec.Template.Spec.SecurityContext.FsGroup);
            Assert.Equal("/data", voter.Spec.Template.Spec.Containers.Single().VolumeMounts.Single().MountPath);
            Assert.Equal("gossip", voter.Spec.Template.Spec.Containers.Single().Ports.Single(port => port.Protocol == "UDP").Name);
            var known = objects.OfType<V1Service>().Single(s => s.Name() == voter.Name()).Spec;
            Assert.True(known.PublishNotReadyAddresses);
            Assert.Equal("gossip", known.Ports.Single(port => port.Protocol == "UDP").Name);
        }

        Assert.Equal(
            ["cockroachdb 100Gi", "redis 20Gi"],
            objects.OfType<V1StatefulSet>().Select(s => $"{s.Name()} {s.Spec.VolumeClaimTemplates.Single().Spec.Resources.Requests["storage"]}").Order());
    }

    private async Task<List<IKubernetesObject<V1ObjectMeta>>> ApplyAsync()
    {
        Copy(SourceRoot.Find("deploy", "aspirate"), Path.Combine(_folder, "deploy", "aspirate"));
        var output = Directory.CreateDirectory(Path.Combine(_folder, "PlanetarySurvival.AppHost", "aspirate-output")).FullName;
        var resources = JsonNode.Parse(File.ReadAllText(SourceRoot.Find("aspire-manifest.json")))!["resources"]!.AsObject();
        File.WriteAllText(Path.Combine(output, "kustomization.yaml"), "resources: [objects.yaml]");
        File.WriteAllLines(
            Path.Combine(output, "objects.yaml"), resources.Where(one => one.Value!["bindings"] is not null).Select(one => Objects(one.Key, one.Value!)));

        return new ClusterObjects(await Published.ToolAsync(
            "kubectl", "kustomize", "--load-restrictor", "LoadRestrictionsNone", Path.Combine(_folder, "deploy", "aspirate"))).All;
    }

    /// <summary>The fields that the overlay depends on, with one port for each binding in the manifest's order.</summary>
    private static string Objects(string name, JsonNode resource)
    {
        const string Claims = ", volumeClaimTemplates: [{ spec: { resources: { requests: { storage: 1Gi } } } }]";
        var isStateful = resource["volumes"] is not null;
        return $$"""
            ---
            apiVersion: apps/v1
            kind: {{(isStateful ? "StatefulSet" : "Deployment")}}
            metadata: { name: {{name}} }
            spec: { replicas: 1, template: { spec: { containers: [{ name: {{name}}, ports: [{{Ports("containerPort")}}] }] } }{{(isStateful ? Claims : "")}} }
            ---
            apiVersion: v1
            kind: Service
            metadata: { name: {{name}} }
            spec: { ports: [{{Ports("port")}}] }
            """;

        string Ports(string field) =>
            string.Join(", ", resource["bindings"]!.AsObject().Select(binding => $"{{ name: {binding.Key}, {field}: {binding.Value!["targetPort"]} }}"));
    }

    private static void Copy(string from, string to)
    {
        Directory.CreateDirectory(to);

        foreach (var file in Directory.EnumerateFiles(from))
            File.Copy(file, Path.Combine(to, Path.GetFileName(file)));
    }
}
