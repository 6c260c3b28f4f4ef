using System.Globalization;
using System.Reflection;
using System.Text.RegularExpressions;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Contracts.Tests.Transport;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Contracts.Tests.Protocol;

/// <summary>
/// Holds <c>docs/protocol.md</c> against the code: blocks named "hex X", "layout X" and "read X", and the tables of kinds, reasons and limits.
/// </summary>
public partial class DocumentTests
{
    private static readonly string Document = File.ReadAllText(SourceRoot.Find("docs/protocol.md"));

    // Clients never read these, so only the code describes them.
    private static readonly string[] Opaque = ["Ticket", "TicketSeal", "RelayPass", "RelayLabel", "RelayBundle"];

    [Fact]
    public void Every_hex_example_is_what_the_code_writes()
    {
        var examples = Blocks("hex");
        var expected = Samples.Messages.Concat(Sealed.Steps).Append(new("ThroughRelay", RelayTests.Example)).ToDictionary();
        Assert.Equal(expected.Keys.Except(Opaque).Order(), examples.Keys.Order());
        foreach (var (name, text) in examples)
            Assert.Equal(Convert.ToHexStringLower(expected[name]), Digits(text));

        static string Digits(string text) => string.Concat(text.Replace("00*256", new string('0', 512)).Where(char.IsAsciiHexDigit));
    }

    [Fact]
    public void What_the_examples_of_snapshots_say_is_what_the_code_reads()
    {
        var readings = Blocks("read");
        Assert.Equal(Samples.Messages.Keys.Where(name => name.StartsWith("Snapshot", StringComparison.Ordinal)).Order(), readings.Keys.Order());
        foreach (var (name, text) in readings)
            Assert.Equal(SnapshotText.Of(Samples.Messages[name]), text);
    }

    [Fact]
    public void Every_layout_is_the_one_in_the_code()
    {
        var layouts = Blocks("layout");
        var code = CodeLayouts();
        Assert.Equal(code.Keys.Except(Opaque).Order(), layouts.Keys.Order());
        foreach (var (name, text) in layouts)
            Assert.Equal(code[name], text);
    }

    [Fact]
    public void Every_kind_of_message_is_listed_with_its_value() =>
        AssertListed("| kind ", Enum.GetValues<MessageKind>().Where(kind => kind != MessageKind.None).Select(kind => (kind.ToString(), (int)kind)));

    [Fact]
    public void Every_reason_is_listed_with_its_value() =>
        AssertListed("| reason ", Enum.GetValues<DenyReason>().Select(reason => (reason.ToString(), (int)reason)));

    [Fact]
    public void Every_refusal_of_an_action_is_listed_with_its_value() =>
        AssertListed("| refusal ", Enum.GetValues<ActionRefusal>().Select(refusal => (refusal.ToString(), (int)refusal)));

    [Fact]
    public void Every_kind_of_datagram_and_frame_is_listed_with_its_value()
    {
        AssertListed("| datagram ", Enum.GetValues<DatagramKind>().Select(kind => (kind.ToString(), (int)kind)));
        AssertListed("| frame ", Enum.GetValues<FrameKind>().Select(kind => (kind.ToString(), (int)kind)));
    }

    [Fact]
    public void Every_limit_is_listed_with_its_value()
    {
        AssertLimits("| limit ", typeof(ProtocolLimits));
        AssertLimits("| transport limit ", typeof(TransportLimits));
    }

    [Fact]
    public void The_sizes_of_messages_are_those_of_the_code()
    {
        Assert.Contains($"| unreliable | {InputPacket.HeaderSize + PlayerInput.SizeMin} to {InputPacket.SizeMax} |", Document);
        Assert.Contains($"| reliable | {new Welcome { Server = "" }.Write(new byte[200])} to {Welcome.SizeMax} |", Document);
        Assert.Contains($"| reliable | {new StandbyOffer("", "", 0, default, default).Write(new byte[200])} to {StandbyOffer.SizeMax} |", Document);
        Assert.Contains($"| reliable | 3 to {Say.SizeMax} |", Document);
        Assert.Contains($"| reliable | 2 to {GroundHeld.SizeMax} |", Document);
        Assert.Contains($"| reliable | {ActionAnswer.SizeMin} to {ActionAnswer.SizeMax} |", Document);
        Assert.Contains($"| bulk | {GroundDelta.HeaderSize} to {GroundDelta.SizeMax} |", Document);
        Assert.Contains($"| reliable | 12 to {ChatLine.SizeMax} |", Document);
    }

    [Fact]
    public void The_codes_of_widths_are_those_of_the_code()
    {
        var codes = new[] { EntityCode.Feet, EntityCode.Yaw, EntityCode.Places, EntityCode.Turns, EntityCode.Rest };
        var rows = Document[Document.IndexOf("| width |", StringComparison.Ordinal)..].Split('\n').Skip(2).Take(WidthCode.Escape + 1);
        Assert.Equal(
            Enumerable.Range(0, WidthCode.Escape + 1).Select(width => string.Join(" | ", codes.Select(code => code.CodeOf(width)))),
            rows.Select(row => row[(row.IndexOf('|', 1) + 2)..^2]));
    }

    private static void AssertLimits(string head, Type limits) => AssertListed(
        head,
        limits.GetFields(BindingFlags.Public | BindingFlags.Static)
            .Select(field => (field.Name, Convert.ToInt32(field.GetRawConstantValue(), CultureInfo.InvariantCulture))));

    private static Dictionary<string, string> Blocks(string kind) => Block().Matches(Document)
        .Where(match => match.Groups["kind"].Value == kind)
        .ToDictionary(match => match.Groups["name"].Value, match => match.Groups["text"].Value);

    /// <summary>The layouts in the remarks of the code, by type.</summary>
    private static Dictionary<string, string> CodeLayouts()
    {
        var layouts = new Dictionary<string, string>();
        var contracts = SourceRoot.Find("libraries", "PlanetarySurvival.Contracts");
        foreach (var file in Directory.EnumerateFiles(contracts, "*.cs", SearchOption.AllDirectories))
        {
            foreach (Match match in Remarks().Matches(File.ReadAllText(file)))
            {
                var lines = match.Groups["text"].Value.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => line[4..]);
                layouts.Add(match.Groups["name"].Value, string.Join('\n', lines));
            }
        }

        return layouts;
    }

    private static void AssertListed(string head, IEnumerable<(string Name, int Value)> expected)
    {
        var rows = Document[Document.IndexOf(head, StringComparison.Ordinal)..].Split('\n').Skip(2).TakeWhile(line => line.StartsWith('|'));
        var listed = rows.Select(row => row.Split('|', StringSplitOptions.TrimEntries)).Select(cells => (cells[1], int.Parse(cells[2])));
        Assert.Equal(expected.OrderBy(e => e.Name, StringComparer.Ordinal), listed.OrderBy(e => e.Item1, StringComparer.Ordinal));
    }

    [GeneratedRegex(@"^```(?<kind>hex|layout|read) (?<name>\w+)\n(?<text>.*?)\n```$", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex Block();

    [GeneratedRegex(
        @"<remarks><code>\n(?<text>(?:/// +(?!</code>)[^\n]*\n)+)/// </code></remarks>\n(?:(?!///)[^\n]*\n)*?[^\n]*\b(?:struct|class) (?<name>\w+)")]
    private static partial Regex Remarks();
}
