using PlanetarySurvival.Client.Connections;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Client.Actions;

/// <summary>
/// The actions that have no final answer yet, oldest first. Each leaves with an input, as soon after the last one as servers allow; from then on the
/// input's sequence finds it again, whichever server answers. An answer is final once the input is safe: until then a server may die and the next one
/// answer anew.
/// </summary>
/// <remarks>
/// A server refuses an action with <see cref="ActionRefusal.Elsewhere"/> while it transfers the player, and with <see cref="ActionRefusal.TooSoon"/> while it
/// loads or catches up. Such an action is sent again in a new input, but only once the refusal is final: before that, a failover could still apply the first
/// input, and the action would take effect twice.
/// </remarks>
internal sealed class OpenActions
{
    /// <summary>Actions without an answer; further ones are answered with <see cref="ActionOutcome.TooMany"/>.</summary>
    public const int OpenMax = 64;

    /// <summary>How often an action is sent. Each attempt waits for the log like the transfer does, so a slow mesh needs no more of them.</summary>
    public const int AttemptsMax = 8;

    // The answer leaves in the tick that applies the input, which became safe after that. What has not come by now died with its server.
    private static readonly TimeSpan AnswerMax = TimeSpan.FromSeconds(3);

    private readonly Open[] _open = new Open[OpenMax];
    private readonly Queue<ActionResult> _results = new(OpenMax);
    private int _count;
    private uint _newest;
    private ActionPace _pace;

    /// <summary>Takes an action up, or answers it at once, and returns its number.</summary>
    public uint Add(in ActionWish wish, bool plays)
    {
        _newest++;
        if (plays && _count < OpenMax)
            _open[_count++] = new Open { Number = _newest, Wish = wish };
        else
            _results.Enqueue(new ActionResult(_newest, wish.Kind, plays ? ActionOutcome.TooMany : ActionOutcome.NotPlaying));
        return _newest;
    }

    /// <summary>
    /// The oldest that has not left yet goes to a server with the input of that sequence. False if there is none, it is too soon, or it would overtake an
    /// action that may have to be sent again.
    /// </summary>
    public bool TryLeave(uint sequence, ServerConnection server, out ActionWish wish, bool runsGame = false)
    {
        wish = default;
        foreach (ref var open in _open.AsSpan(0, _count))
        {
            if (open.MayBeRepeated)
                return false;
            if (open.Sequence != 0)
                continue;
            if (open.Wish.NeedsGame && !runsGame)
                return false;

            if (!_pace.TryAct(sequence, open.Wish.Hand, allowsPairs: server.Extensions.HasFlag(ProtocolExtensions.TwoHands)))
                return false;

            open.Sequence = sequence;
            open.Server = server;
            open.Attempts++;
            wish = open.Wish;
            return true;
        }

        return false;
    }

    /// <summary>
    /// A server has applied the input that carried an action, and says what came of it. A former primary counts only for inputs that its successor does not
    /// apply again.
    /// </summary>
    public void Answer(in ActionAnswer answer, ServerConnection server, bool isPrimary)
    {
        foreach (ref var open in _open.AsSpan(0, _count))
        {
            if (open.Sequence != 0 && open.Sequence == answer.Sequence && (isPrimary || open.Server == server))
                open.Answer = answer;
        }
    }

    /// <summary>A server will apply the inputs after that sequence, so earlier answers to them are void.</summary>
    public void Resume(uint applied, ServerConnection server)
    {
        foreach (ref var open in _open.AsSpan(0, _count))
        {
            if (open.Sequence > applied)
                (open.Server, open.Answer, open.SafeAt) = (server, null, null);
        }
    }

    /// <summary>Closes what is final: inputs up to that sequence are safe.</summary>
    public void Settle(uint safe, TimeSpan now)
    {
        for (var i = 0; i < _count; i++)
        {
            ref var open = ref _open[i];
            if (open.Sequence == 0 || open.Sequence > safe)
                continue;

            open.SafeAt ??= now;
            if (open.IsRefusedForNow && open.Attempts < AttemptsMax)
                (open.Sequence, open.Answer, open.SafeAt) = (0, null, null);
            else if (open.Answer is { } answer)
                Close(i--, ActionResult.Of(open.Number, open.Wish.Kind, answer));
            else if (now - open.SafeAt > AnswerMax)
                Close(i--, new ActionResult(open.Number, open.Wish.Kind, ActionOutcome.Unknown));
        }
    }

    /// <summary>No server will answer any more: inputs are numbered anew, or the player is gone.</summary>
    /// <param name="all">Also those that have not left yet.</param>
    public void GiveUp(bool all)
    {
        _pace = default;
        for (var i = 0; i < _count; i++)
        {
            var open = _open[i];
            if (open.Sequence != 0 || all)
                Close(i--, new ActionResult(open.Number, open.Wish.Kind, open.Sequence != 0 ? ActionOutcome.Unknown : ActionOutcome.NotPlaying));
        }
    }

    /// <summary>The world does not run the client's game, so the actions that wait for that are impossible.</summary>
    public void RefuseGameActions()
    {
        for (var i = 0; i < _count; i++)
        {
            if (_open[i] is { Sequence: 0, Wish.NeedsGame: true } open)
                Close(i--, new ActionResult(open.Number, open.Wish.Kind, ActionOutcome.Refused, ActionRefusal.Impossible));
        }
    }

    /// <summary>The next answer that nobody was told yet.</summary>
    public bool TryTakeResult(out ActionResult result) => _results.TryDequeue(out result);

    private void Close(int index, in ActionResult result)
    {
        _results.Enqueue(result);
        _open.AsSpan(index + 1, _count - index - 1).CopyTo(_open.AsSpan(index));
        _count--;
    }

    private struct Open
    {
        public uint Number;
        public uint Sequence;
        public ActionWish Wish;
        public ActionAnswer? Answer;
        public TimeSpan? SafeAt;
        public int Attempts;

        // The connection whose server applies the input.
        public ServerConnection? Server;

        public readonly bool IsRefusedForNow => Answer is { Refusal: ActionRefusal.Elsewhere or ActionRefusal.TooSoon };

        public readonly bool MayBeRepeated => Sequence != 0 && (Answer is null ? Attempts > 1 : IsRefusedForNow);
    }
}
