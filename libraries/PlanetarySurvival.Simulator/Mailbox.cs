using PlanetarySurvival.Simulation.Directing;
using PlanetarySurvival.Simulation.Gameplay;

namespace PlanetarySurvival.Simulator;

/// <summary>A shop that grants items, and the check that all of them arrive. <see cref="Matter"/> checks that none arrives twice.</summary>
internal sealed class Mailbox(WholeMesh mesh)
{
    // Also those that the database has lost since.
    private readonly List<Mail> _sent = [];

    /// <summary>As <c>Mailboxes.PutAsync</c>. A gatherer's inventory counts its inputs, so it gets nothing.</summary>
    public void Send(SimulatedPlayer player)
    {
        if (player.Role == Role.Gatherer || !mesh.Database.Answers || mesh is { Game: not null, IsActivated: false })
            return;

        var items = new Stock();
        for (var kinds = 1 + mesh.Time.Pick(3); kinds > 0; kinds--)
            items[mesh.Content.Items[mesh.Time.Pick(mesh.Content.Items.Count)].Id] += 1 + (uint)mesh.Time.Pick(3);
        var mail = new Mail(player.Id, Math.Max((ulong)mesh.Time.Now, _sent.LastOrDefault().Number + 1), 0, items);
        mesh.Time.Tell($"{player.Name} is sent mail {mail.Number}");
        mesh.Count("grants");
        _sent.Add(mail);
        mesh.Database.Mail.Add(mail);
    }

    /// <summary>As <c>MailSql.PendingAmong</c>.</summary>
    public Mail[] Read(LoadDirectives load) => [.. Pending().Where(mail => load.Players.Contains(mail.Player)).OrderBy(mail => mail.Player.Value)];

    /// <summary>The mail whose items a player with this cursor has received.</summary>
    public IEnumerable<Stock> ReceivedBy(PlayerId player, ulong cursor) =>
        _sent.Where(mail => mail.Player == player && mail.Number <= cursor).Select(mail => mail.Items!.Value);

    /// <summary>The world has gone back: the mail that the database lacks now will never arrive.</summary>
    public void ForgetLost() => _sent.RemoveAll(mail => !mesh.Database.Mail.Contains(mail));

    public IEnumerable<string> Troubles() => Pending().Select(mail => $"player {mail.Player} does not get mail {mail.Number}");

    private IEnumerable<Mail> Pending() =>
        mesh.Database.Mail.Select(mail => mail with { SavedNumber = mesh.Database.Find(mail.Player)!.Extension.MailNumber })
            .Where(mail => mail.Number > mail.SavedNumber);
}
