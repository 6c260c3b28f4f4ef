using System.Diagnostics;
using System.Text.RegularExpressions;
using PlanetarySurvival.Hosting.Engines;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Hosting.Deployments;

/// <summary>The folder of a published chart, which needs more than the graph can say.</summary>
/// <param name="deploy">The folder of that name in the checkout or the package.</param>
/// <param name="chart">Where the chart was published.</param>
internal sealed partial class ChartFolder(string deploy, string chart)
{
    /// <summary>Adds the platform's chart, the monitoring files and the values files. If Helm is installed, also renders production for review.</summary>
    /// <exception cref="DistributedApplicationException">Helm refuses the chart.</exception>
    public void Complete(IEnumerable<string> services)
    {
        var (home, platform) = (Path.Combine(deploy, "kubernetes"), Path.Combine("charts", "platform"));
        Mirror(Path.Combine(home, platform), Path.Combine(chart, platform), _ => true);
        Copy(home, chart, file => file.Split(Path.DirectorySeparatorChar)[0] is "values" or ".helmignore");
        File.AppendAllText(Path.Combine(chart, "Chart.yaml"), "dependencies: [{ name: platform, version: \"*\" }]\n");
        var description = Path.Combine(chart, platform, "Chart.yaml");
        Write(description, VersionLine().Replace(File.ReadAllText(description), $"version: {ProductVersion.Text}"));
        var settings = SettingNames.All.Select(name => $"{name.Replace(":", "__")}\n").Order(StringComparer.Ordinal);
        Write(Path.Combine(chart, platform, "files", "settings.txt"), string.Concat(settings));
        var types = File.ReadAllText(Path.Combine(chart, platform, "files", "known-values.yaml"));
        Write(Path.Combine(chart, platform, ValuesSchema.FileName), ValuesSchema.OfPlatform(types, services));

        // Helm prints only the notes of the top chart.
        Write(Path.Combine(chart, "templates", "NOTES.txt"), "{{ include \"platform.notes\" . }}\n");

        Mirror(
            Path.Combine(deploy, "monitoring"), Path.Combine(chart, platform, "files", "monitoring"),
            file => file != "prometheus.yml" && !file.EndsWith(".test.yml", StringComparison.Ordinal));

        if (SearchPath.FindCommand("helm") is { } helm)
            Render(helm, "production");
        else
            Console.Error.WriteLine("The chart is complete, but rendered/ was not written because Helm is not installed.");
    }

    // Helm would also read the files that an earlier version has left.
    private static void Mirror(string from, string to, Func<string, bool> isWanted)
    {
        Copy(from, to, isWanted);
        foreach (var file in FilesIn(to).Except(FilesIn(from).Where(isWanted)))
            File.Delete(Path.Combine(to, file));
    }

    // Read whole before it is written: the two folders may be the same one.
    private static void Copy(string from, string to, Func<string, bool> isWanted)
    {
        foreach (var file in FilesIn(from).Where(isWanted))
            Write(Path.Combine(to, file), File.ReadAllText(Path.Combine(from, file)));
    }

    private static IEnumerable<string> FilesIn(string folder) =>
        Directory.GetFiles(folder, "*", SearchOption.AllDirectories).Select(file => Path.GetRelativePath(folder, file));

    private void Render(string helm, string environment)
    {
        // As an upgrade, because an install refuses the placeholders in these values.
        string[] arguments =
            ["template", "planet", chart, "--is-upgrade", "--kube-version", "1.35.0", "--values", Path.Combine(chart, "values", $"{environment}.yaml")];
        var rendering = Process.RunAndCaptureText(helm, arguments);
        Console.Error.Write(rendering.StandardError);
        if (rendering.ExitStatus.ExitCode != 0)
            throw new DistributedApplicationException($"Helm failed to render the chart with the {environment} values; see its output above.");

        // Versions of Helm differ in the empty lines between objects.
        var objects = rendering.StandardOutput.ReplaceLineEndings("\n");
        Write(Path.Combine(chart, "rendered", environment, "objects.yaml"), string.Join("\n---\n", objects.Split("\n---\n").Select(one => one.Trim())) + "\n");
    }

    private static void Write(string file, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(file)!);
        File.WriteAllText(file, text);
    }

    [GeneratedRegex(@"^version: \S+", RegexOptions.Multiline)]
    private static partial Regex VersionLine();
}
