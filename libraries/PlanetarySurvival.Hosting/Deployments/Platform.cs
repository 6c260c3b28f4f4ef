using k8s.Models;

namespace PlanetarySurvival.Hosting.Deployments;

/// <summary>What the programs take from the chart that they stand on, <c>deploy/kubernetes/charts/platform</c>.</summary>
internal static class Platform
{
    /// <summary>The secret with the keys that the chart generates or reads from a secret store.</summary>
    public const string Secrets = "mesh-secrets";

    /// <summary>The secret with the values of the application's parameters and connection strings.</summary>
    public const string Supplied = "supplied-settings";

    /// <summary>The secret with the certificate that programs show to the database, and the authority that they trust.</summary>
    public const string Certificate = "mesh-tls";

    /// <summary>What is known only when the chart is installed: where the coordinators are, and further settings of whoever installs it.</summary>
    public const string Settings = "mesh-settings";

    /// <summary>One of its values, by the keys that lead there, as a template asks for it.</summary>
    public static string Value(params string[] keys) => $"{{{{ index .Values.platform {string.Join(' ', keys.Select(key => $"`{key}`"))} }}}}";

    /// <summary>The secret that has a secret parameter of the mesh: <see cref="Supplied"/>, unless the cluster has it elsewhere.</summary>
    public static string SecretOfParameter(string key) => Include("secretOfParameter", key);

    /// <summary>One of a program's sizes, such as its memory.</summary>
    public static ResourceQuantity Size(string program, string what) => new TemplateQuantity(Value("sizes", program, what));

    private static string Include(string template, string key) =>
        $"{{{{ include `platform.{template}` (list .Subcharts.platform `{key}`) }}}}";

    /// <summary>The Kubernetes client parses quantities when they are made, and serialises them by <see cref="ToString"/>.</summary>
    private sealed class TemplateQuantity(string template) : ResourceQuantity("0")
    {
        public override string ToString() => template;
    }
}
