using PlanetarySurvival.Integration.Tests.Crashes;
using Xunit.Sdk;
using Xunit.v3;

[assembly: Parallelization(Mode = ParallelMode.All)]

namespace PlanetarySurvival.Integration.Tests;

/// <summary>Tests that start a mesh of real processes. They run one at a time, after all other tests.</summary>
[CollectionDefinition("whole mesh", DisableParallelization = true)]
[TestClassOrderer<RealProcesses>]
public sealed class RealProcesses : ITestClassOrderer
{
    /// <summary>The test that builds comes first, before the compiler server has exited for being idle. The crash suite comes last.</summary>
    public IReadOnlyCollection<T?> OrderTestClasses<T>(IReadOnlyCollection<T?> testClasses) where T : ITestClass =>
        [.. testClasses.OrderBy(one => one?.TestClassSimpleName switch { nameof(TemplateTests) => 0, nameof(CrashTests) => 2, _ => 1 })];
}
