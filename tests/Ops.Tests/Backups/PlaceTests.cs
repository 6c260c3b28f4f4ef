using System.Security.Cryptography;
using PlanetarySurvival.Ops.Backups;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Ops.Tests.Backups;

public sealed class PlaceTests : IAsyncLifetime
{
    private readonly S3Server _server = new();
    private readonly string _folder = Directory.CreateTempSubdirectory("planetary-places-").FullName;

    public ValueTask InitializeAsync()
    {
        Environment.SetEnvironmentVariable("AWS_ENDPOINT_URL", _server.Address);
        Environment.SetEnvironmentVariable("AWS_REGION", "us-east-1");
        Environment.SetEnvironmentVariable("AWS_ACCESS_KEY_ID", "test");
        Environment.SetEnvironmentVariable("AWS_SECRET_ACCESS_KEY", "test");
        return ValueTask.CompletedTask;
    }

    public async ValueTask DisposeAsync()
    {
        Directory.Delete(_folder, recursive: true);
        await _server.DisposeAsync();
    }

    [Theory]
    [InlineData("s3://backups/worlds/one")]
    [InlineData("s3://backups")]
    [InlineData("s3://far-away", "eu-north-1")]
    [InlineData(null)]
    public Task Backups_are_written_listed_read_and_deleted_but_never_the_newest_ones_nor_files_of_others(
        string? bucket, string? region = null)
    {
        _server.Region = region;
        return UseAsync(BackupPlace.Parse(bucket ?? Path.Combine(_folder, "new", "folder")));
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task A_self_hosted_store_works_with_the_query_of_the_manual_also_for_a_large_file()
    {
        await using var store = await SeaweedServer.StartAsync();
        var place = BackupPlace.Parse($"s3://{SeaweedServer.Bucket}/daily?{store.Query}");
        await UseAsync(place);

        var (large, back) = (Path.Combine(_folder, "large"), Path.Combine(_folder, "large-back"));
        await File.WriteAllBytesAsync(large, RandomNumberGenerator.GetBytes(20 << 20), TestContext.Current.CancellationToken);
        await place.WriteAsync("large", large, default);
        await place.ReadAsync("large", back, default);
        Assert.True(File.ReadAllBytes(large).AsSpan().SequenceEqual(File.ReadAllBytes(back)));

        var stranger = BackupPlace.Parse($"s3://{SeaweedServer.Bucket}/daily?{store.Query}wrong");
        Assert.Equal(ExitCode.Refused, CommandException.CodeOf(await Assert.ThrowsAnyAsync<Exception>(() => stranger.ListAsync(default))));
    }

    /// <summary>In a process of its own, because the SDK caches credentials.</summary>
    [Theory]
    [InlineData("pod", 0, "role")]
    [InlineData("stranger", 2, null)]
    public async Task A_web_identity_is_exchanged_for_a_role_also_while_the_database_is_down(string identity, int code, string? token)
    {
        await using var ops = ChildProcess.Start(
            AppContext.BaseDirectory,
            [
                "env", "-u", "AWS_ACCESS_KEY_ID", "-u", "AWS_SECRET_ACCESS_KEY", $"HOME={_folder}", "AWS_EC2_METADATA_DISABLED=true",
                $"AWS_WEB_IDENTITY_TOKEN_FILE={Local(identity)}", "AWS_ROLE_ARN=arn:aws:iam::123456789012:role/backups",
                "dotnet", typeof(BackupPlace).Assembly.Location, "backups", "--from", "s3://backups",
                "--database", $"Host=127.0.0.1:{FreePorts.Next()};Database=w",
            ]);
        await ops.WaitForExitAsync(Wait.Limit);

        Assert.True(ops.ExitCode == code, ops.Output);
        Assert.Equal(token, _server.SessionToken);
    }

    [Theory]
    [InlineData("ftp://host/folder")]
    [InlineData("s3://")]
    public void What_is_no_place_is_refused(string place) =>
        Assert.Equal(ExitCode.Usage, Assert.Throws<CommandException>(() => BackupPlace.Parse(place)).Code);

    private async Task UseAsync(BackupPlace place)
    {
        var times = Enumerable.Range(1, 5).Select(day => new DateTimeOffset(2026, 12, day, 2, 0, 0, TimeSpan.Zero)).ToArray();
        var names = times.Select(BackupPlace.NameOf).ToArray();
        foreach (var name in names.Reverse().Append("README"))
            await place.WriteAsync(name, Local(name), default);

        Assert.Equal(names, await place.ListAsync(default));
        Assert.Equal(times[1], BackupPlace.TimeOf(names[1]));
        await place.ReadAsync(names[1], Path.Combine(_folder, "back"), default);
        Assert.Equal(names[1], await File.ReadAllTextAsync(Path.Combine(_folder, "back"), TestContext.Current.CancellationToken));

        // At first the last two are dated in the future, as by a wrong clock.
        Assert.Equal(0, await place.DeleteOldAsync(times[2], now: times[2], default));
        Assert.Equal(1, await place.DeleteOldAsync(times[1], now: times[4], default));
        Assert.Equal(1, await place.DeleteOldAsync(times[4].AddYears(1), now: times[4].AddYears(2), default));
        Assert.Equal(names[2..], await place.ListAsync(default));
        await place.ReadAsync("README", Path.Combine(_folder, "readme"), default);
    }

    private string Local(string content)
    {
        var path = Path.Combine(_folder, "local");
        File.WriteAllText(path, content);
        return path;
    }
}
