using PlanetarySurvival.Integration.Tests.Crashes;
using PlanetarySurvival.Integration.Tests.Disasters;
using Xunit.Sdk;
using Xunit.v3;

[assembly: Parallelization(Mode = ParallelMode.All, MaxThreads = 8)]

namespace PlanetarySurvival.Integration.Tests;

/// <summary>
/// Tests on one mesh. The harmless ones run first and at the same time. Classes that disable parallelization follow in phases, so that
/// the holes and structures of one are in no later walker's way. Each test also passes alone.
/// </summary>
[CollectionDefinition(Name)]
[TestClassOrderer<SharedMesh>]
public sealed class SharedMesh : ICollectionFixture<MeshApplication>, ITestClassOrderer
{
    public const string Name = "shared mesh";

    private static readonly Type[] Phases =
    [
        typeof(WalkTests), typeof(LiveMapTests), typeof(RelayTests), typeof(PlayControlsTests), typeof(PlayTests), typeof(SurvivalTests),
        typeof(HeadsetTests), typeof(RestartTests), typeof(LostCloudRegionTests), typeof(FaultTests), typeof(CrashTests),
    ];

    public IReadOnlyCollection<T?> OrderTestClasses<T>(IReadOnlyCollection<T?> testClasses) where T : ITestClass =>
        [.. testClasses.OrderBy(one => Array.FindIndex(Phases, phase => phase.FullName == one?.TestClassName))];
}

/// <summary>Tests that start a mesh of their own. They run one at a time, after the shared mesh has stopped.</summary>
[CollectionDefinition("whole mesh", DisableParallelization = true)]
[TestClassOrderer<OwnMesh>]
public sealed class OwnMesh : ITestClassOrderer
{
    /// <summary>The test that builds comes first, before the compiler server has exited for being idle.</summary>
    public IReadOnlyCollection<T?> OrderTestClasses<T>(IReadOnlyCollection<T?> testClasses) where T : ITestClass =>
        [.. testClasses.OrderBy(one => one?.TestClassSimpleName != nameof(TemplateTests))];
}
