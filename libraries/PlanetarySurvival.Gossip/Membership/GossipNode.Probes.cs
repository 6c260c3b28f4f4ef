namespace PlanetarySurvival.Gossip.Membership;

/// <content>Who still answers (SWIM 3.1).</content>
internal sealed partial class GossipNode
{
    private void BeginProbe()
    {
        _probeDue = _now + _rules.Period * (Health + 1);
        _probe = null;
        if (NextOfRound() is not { } target)
        {
            // Who is alone has no measure of itself.
            Health = 0;
            return;
        }

        _probe = new Probe(target, ++_lastNumber, _now + _rules.AnswerTime * (Health + 1));
        Send(target, GossipMessageKind.Probe, _probe.Number);
    }

    /// <summary>Everybody once in a random order, then again in another: who dies is noticed within two rounds of each (SWIM 4.3).</summary>
    private KnownMember? NextOfRound()
    {
        for (var attempt = 0; attempt < 2; attempt++)
        {
            while (_roundIndex < _round.Count)
            {
                var next = _round[_roundIndex++];
                if (!next.Record.IsOver)
                    return next;
            }

            _round.Clear();
            _roundIndex = 0;
            foreach (var member in _members.Values)
            {
                if (member != _self && !member.Record.IsOver)
                    _round.Insert(_dice.Next(_round.Count + 1), member);
            }
        }

        return null;
    }

    private void AskProxies()
    {
        if (_probe is not { IsAnswered: false, ProxiesAsked: null } probe || _now < probe.ProxiesDue)
            return;

        var proxies = Pick(_rules.ProxiesMax, member => member.Record.State == GossipState.Alive && member != probe.Target);
        probe.ProxiesAsked = proxies.Count;
        foreach (var proxy in proxies)
            Send(proxy, GossipMessageKind.ProbeForMe, probe.Number, probe.Target.Record.Id, probe.Target);
    }

    private void TakeAnswer(GossipMessage message)
    {
        if (_probe is { IsAnswered: false } probe && probe.Number == message.Number && probe.Target.Record.Id == message.Subject)
        {
            probe.IsAnswered = true;
            ChangeHealth(-1);
        }

        var relayed = _relays.FindIndex(relay => relay.Number == message.Number && relay.Subject.Record.Id == message.Subject);
        if (relayed >= 0)
        {
            var relay = _relays[relayed];
            _relays.RemoveAt(relayed);
            Send(relay.Asker, GossipMessageKind.Answer, relay.AskedNumber, message.Subject);
        }
    }

    /// <summary>Tells who asked that its question was heard, but not answered: so it knows that the silence is not its own fault (LHA-Probe).</summary>
    private void AdmitSilence()
    {
        for (var i = _relays.Count - 1; i >= 0; i--)
        {
            if (_now >= _relays[i].Due)
            {
                Send(_relays[i].Asker, GossipMessageKind.NoAnswer, _relays[i].AskedNumber, _relays[i].Subject.Record.Id);
                _relays.RemoveAt(i);
            }
        }
    }

    private void JudgeProbe()
    {
        if (_probe is not { IsAnswered: false } probe || probe.Target.Record.IsOver)
            return;

        // Proxies that said nothing either point to this member as the slow one (LHA-Probe).
        ChangeHealth(probe.ProxiesAsked is > 0 and var asked ? asked - probe.ProxiesHeard : +1);

        var record = probe.Target.Record;
        if (record.State == GossipState.Suspect)
            probe.Target.Accuse([_self.Record.Id]);
        else
            Change(probe.Target, record with { State = GossipState.Suspect, Accusers = [_self.Record.Id] });

        // It hears it first (Buddy System).
        Send(probe.Target, GossipMessageKind.News);
    }

    /// <summary>The question of this period.</summary>
    private sealed class Probe(KnownMember target, uint number, TimeSpan proxiesDue)
    {
        public KnownMember Target { get; } = target;

        public uint Number { get; } = number;

        public TimeSpan ProxiesDue { get; } = proxiesDue;

        public int? ProxiesAsked { get; set; }

        public int ProxiesHeard { get; set; }

        public bool IsAnswered { get; set; }
    }

    /// <summary>A question that is asked for somebody else.</summary>
    private sealed record Relay(KnownMember Asker, uint AskedNumber, KnownMember Subject, uint Number, TimeSpan Due);
}
