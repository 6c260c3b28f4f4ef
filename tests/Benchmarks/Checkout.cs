using System.Xml.Linq;

namespace PlanetarySurvival.Benchmarks;

/// <summary>The programs of another build.</summary>
internal static class Checkout
{
    private static string Configuration => new DirectoryInfo(AppContext.BaseDirectory).Parent!.Name;

    /// <summary>The executable of a project, built in this program's configuration for the .NET of that checkout.</summary>
    public static string ProgramOf(string checkout, string project)
    {
        var framework = XDocument.Load(Path.Combine(checkout, "Directory.Build.props")).Descendants("TargetFramework").First().Value;
        return Path.GetFullPath(Path.Combine(checkout, project, "bin", Configuration, framework, Path.GetFileName(project)));
    }

    /// <summary>Says what to build if one of the projects is not built.</summary>
    public static bool HasBuilt(string checkout, IEnumerable<string> projects)
    {
        var isCheckout = File.Exists(Path.Combine(checkout, "Directory.Build.props"));
        var missing = projects.FirstOrDefault(project => !isCheckout || !File.Exists(ProgramOf(checkout, project)));
        if (missing is not null)
            Console.Error.WriteLine($"{missing} is not built in {checkout}. Run 'dotnet build {missing} -c {Configuration} -p:Precompile=true' there.");
        return missing is null;
    }
}
