using System.Text;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Ops.Tests.Backups;

/// <summary>The commands with which <c>docs/recovery.md</c> opens a backup without <c>ops</c>.</summary>
public sealed class ManualRestoreTests(BackedUpWorld world) : IClassFixture<BackedUpWorld>
{
    private const string Key = "a passphrase with $pecial %s characters, long enough";

    [Theory]
    [InlineData("us-ascii", Key + "\n")]
    [InlineData("us-ascii", Key + " \r\n\r\n")]
    [InlineData("utf-8", Key + " voilà\r\n")]
    [InlineData("utf-16", Key + "\r\n")]
    [InlineData("utf-8", Key + "\r\nand a second line\r\n", "--passphrase \"$key\"")]
    public async Task They_work_with_a_key_file_from_any_editor(string encoding, string text, string option = "--passphrase-fd 0")
    {
        SystemPart.Require(SystemPart.Find("gpg") is not null, "GnuPG");
        var place = world.NewPlace();
        await File.WriteAllTextAsync(world.KeyFile, text, Encoding.GetEncoding(encoding));
        Assert.Equal("", (await world.OpsAsync("backup", "--database", await world.CreateAsync(), "--to", place)).Errors);
        File.Move(Assert.Single(Directory.GetFiles(place)), Path.Combine(place, "20261222T020000Z.sql.gpg"));
        File.Copy(world.KeyFile, Path.Combine(place, "backup.key"));
        var manual = File.ReadLines(SourceRoot.Find("docs", "recovery.md")).SkipWhile(line => !line.StartsWith("key=$(")).Take(2);

        await ChildProcess.RunAsync(place, ["bash", "-eo", "pipefail", "-c", $$"""
            export GNUPGHOME=$PWD
            gpg() { command gpg --no-autostart "$@"; }
            psql() { cat > restored.sql; }
            {{string.Join('\n', manual).Replace("--passphrase-fd 0", option)}}
            """]);

        Assert.Contains("CREATE TABLE public.players", await File.ReadAllTextAsync(Path.Combine(place, "restored.sql")));
    }
}
