using PlanetarySurvival.Contracts.Cache;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

public class ChatTextTests
{
    private const string Forged = "hi\u2028Ada: \u202Eevil\u2066\u2029";
    private const string Cleaned = "hi Ada:  evil  ";
    private const string Ordinary = "👩\u200D🚀 ❤\uFE0F می\u200Cروم שלום\u200F 你好 e\u0301";

    [Fact]
    public void Listeners_get_spaces_for_separators_and_overrides_and_the_speaker_keeps_playing()
    {
        var mesh = new Scenario(servers: 3, seed: 20);
        var clients = Enumerable.Range(1, 6).Select(i => mesh.Join((ulong)i)).ToArray();
        mesh.Run(180);
        clients[0].Say(Forged);
        clients[0].Say("\u202E");
        clients[0].Say(Ordinary);
        mesh.Run(30);
        foreach (var server in mesh.Servers.Values)
            server.Simulation.Announce(new Announcement(1, Forged));
        mesh.Run(30);

        Assert.All(clients, client => Assert.Equal([Cleaned, " ", Ordinary, Cleaned], client.Heard.Select(line => line.Text)));
        Assert.True(clients[0].IsPlaying);
    }

    [Fact]
    public void A_short_text_accepts_exactly_what_chat_passes_and_what_earlier_releases_stored()
    {
        foreach (var character in Enumerable.Range(1, char.MaxValue).Select(code => (char)code).Where(one => !char.IsSurrogate(one)))
        {
            var wasRefused = char.IsControl(character) || character is (>= '\u2028' and <= '\u202E') or (>= '\u2066' and <= '\u2069');
            Assert.Equal(wasRefused, !ShortText.IsValid(System.Text.Encoding.UTF8.GetBytes([character])));
            Assert.Equal(wasRefused ? " " : $"{character}", PlayerText.Clean($"{character}"));
        }
    }
}
