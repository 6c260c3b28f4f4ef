using System.Diagnostics.Metrics;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.ServiceDefaults.Tests.Telemetry;

public sealed class VolumeMetricsTests : IDisposable
{
    private static readonly VolumeSpace Space = new(Free: 30, Size: 100);
    private static readonly string[] Measured = ["data_volume_free_bytes 30", "data_volume_size_bytes 100"];

    private readonly FakeTimeProvider _time = new();
    private readonly CapturedLogs _logs = new();
    private readonly ServiceProvider _services;

    public VolumeMetricsTests() => _services = new ServiceCollection()
        .AddMetrics().AddLogging(logging => logging.AddProvider(_logs)).AddSingleton<TimeProvider>(_time).BuildServiceProvider();

    private IReadOnlyList<CapturedLine> Lines => _logs.Of(nameof(VolumeMetrics));

    [Theory]
    [InlineData("/dev/shm")]
    [InlineData("/dev/shm/not/yet/created/")]
    public void A_folder_at_or_below_a_mount_point_is_measured_on_that_volume(string folder)
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "This needs the mount points of Linux.");
        var mounted = DriveInfo.GetDrives().First(drive => drive.Name == "/dev/shm");

        Assert.Equal(mounted.TotalSize, VolumeSpace.Of(folder).Size);
    }

    [Fact]
    public void A_folder_is_measured_without_being_created()
    {
        var folder = Path.Combine(Path.GetTempPath(), $"volume-{Guid.NewGuid():n}");

        var space = VolumeSpace.Of(Path.Combine(folder, "journal"));

        Assert.InRange(space.Free, 0, space.Size - 1);
        Assert.False(Directory.Exists(folder));
    }

    [Fact]
    public void A_link_to_a_missing_volume_is_not_measured_on_its_parent()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows needs a privilege to create links.");
        var folder = Directory.CreateTempSubdirectory("volume-").FullName;
        var link = Directory.CreateSymbolicLink(Path.Combine(folder, "journal"), Path.Combine(folder, "missing")).FullName;

        Assert.ThrowsAny<IOException>(() => VolumeSpace.Of(link));
        Directory.Delete(folder, recursive: true);
    }

    [Fact]
    public async Task A_service_without_a_folder_exports_nothing()
    {
        using var metrics = VolumeMetrics.For("", _services);

        await metrics.StartAsync(default);
        await metrics.ExecuteTask!.WaitAsync(Wait.Limit);

        Assert.Empty(Scrape());
        Assert.Empty(Lines);
    }

    [Fact]
    public async Task A_failing_disk_has_no_values_and_is_logged_once_until_it_recovers()
    {
        var calls = 0;
        using var mayRecover = new ManualResetEventSlim();
        using var metrics = new VolumeMetrics("/data", _ => Measure(), _services);
        await metrics.StartAsync(default);

        await AdvanceUntilAsync(() => Volatile.Read(ref calls) > 4, "several failures");
        Assert.Empty(Scrape());
        Assert.Contains(Lines, line => line.Level == LogLevel.Warning && line.Text.Contains("/data"));
        var logged = Lines.Count;
        await AdvanceUntilAsync(() => Volatile.Read(ref calls) > 8, "more failures");
        Assert.Equal(logged, Lines.Count);

        mayRecover.Set();
        await AdvanceUntilAsync(() => Scrape().SequenceEqual(Measured) && Lines.Count > logged, "the values are back");
        Assert.Equal(LogLevel.Information, Lines[logged].Level);

        VolumeSpace Measure() => Interlocked.Increment(ref calls) == 1 || mayRecover.IsSet ? Space : throw new IOException("I/O error");
    }

    [Fact]
    public async Task A_disk_that_hangs_is_logged_and_blocks_neither_a_scrape_nor_the_stop()
    {
        var answer = new TaskCompletionSource<VolumeSpace>();
        using var metrics = new VolumeMetrics("/data", _ => answer.Task.Result, _services);
        await metrics.StartAsync(default);

        await AdvanceUntilAsync(() => Lines.Count > 0, "the warning");
        Assert.Empty(Scrape());
        await metrics.StopAsync(default).WaitAsync(Wait.Limit);

        Assert.Equal(LogLevel.Warning, Assert.Single(Lines).Level);
        answer.SetResult(Space);
    }

    public void Dispose() => _services.Dispose();

    // It looks first, so that the service has had the pause between two looks to finish a round.
    private Task AdvanceUntilAsync(Func<bool> condition, string what) => Wait.UntilAsync(
        () =>
        {
            if (condition())
                return true;

            _time.Advance(VolumeMetrics.Interval);
            return false;
        },
        what);

    private List<string> Scrape()
    {
        var lines = new List<string>();
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, _) =>
        {
            if (instrument.Meter.Scope == _services.GetRequiredService<IMeterFactory>())
                listener.EnableMeasurementEvents(instrument);
        };
        listener.SetMeasurementEventCallback<long>((instrument, value, _, _) => lines.Add($"{instrument.Name} {value}"));
        listener.Start();
        listener.RecordObservableInstruments();
        return [.. lines.Order()];
    }
}
