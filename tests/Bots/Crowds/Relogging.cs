using PlanetarySurvival.Bots.Truth;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Bots.Crowds;

/// <summary>
/// Makes a bot log out and straight back in now and then. It leaves as soon as all it did is acknowledged, which is when the database is most likely
/// to be behind, and its ledger checks that it returns with exactly that inventory.
/// </summary>
/// <param name="every">Mean time of play between two logouts; zero for none.</param>
/// <param name="seed">Draws the times.</param>
/// <param name="ledger">The bot's.</param>
internal sealed class Relogging(TimeSpan every, int seed, Ledger ledger)
{
    // A bot whose inputs are not acknowledged by then plays on, and tries again later.
    private const int SettlingTicksMax = 5 * ProtocolLimits.TickRate;

    // An offer stands for ten seconds, and its acceptance changes the inventory at any moment.
    private const int OfferTicks = 11 * ProtocolLimits.TickRate;

    private readonly Random _random = new(seed);
    private Phase _phase;
    private long? _ticksLeft;
    private long _offerTicksLeft;

    private enum Phase
    {
        Playing,
        Settling,
        Leaving,
        Returning,
    }

    /// <summary>Returns that were compared.</summary>
    public long Count { get; private set; }

    /// <summary>Whether the bot has stopped playing in order to log out, and is not back yet.</summary>
    public bool IsUnderway => _phase != Phase.Playing;

    /// <summary>The bot has offered a trade: it stays until the offer has expired.</summary>
    public void Offered() => _offerTicksLeft = OfferTicks;

    /// <summary>Steps the client during a logout. False if the bot has to step it itself.</summary>
    /// <param name="client">The bot's present client.</param>
    /// <param name="mayBegin">False once the crowd is about to end.</param>
    public bool TryStep(GameClient client, bool mayBegin)
    {
        switch (_phase)
        {
            case Phase.Playing when every > TimeSpan.Zero && mayBegin && client.State == ClientState.Playing:
                _ticksLeft ??= (long)((0.5 + _random.NextDouble()) * every.TotalSeconds * ProtocolLimits.TickRate);
                (_ticksLeft, _offerTicksLeft) = (_ticksLeft - 1, _offerTicksLeft - 1);
                if (_ticksLeft <= 0 && _offerTicksLeft <= 0)
                    (_phase, _ticksLeft) = (Phase.Settling, SettlingTicksMax);
                return false;

            case Phase.Settling when client.State != ClientState.Playing || --_ticksLeft <= 0:
                (_phase, _ticksLeft) = (Phase.Playing, null);
                return false;

            case Phase.Settling:
                Settle(client);
                return true;

            case Phase.Leaving:
                client.Poll();
                if (client.State is ClientState.Left or ClientState.Failed)
                {
                    client.Connect();
                    _phase = Phase.Returning;
                }

                return true;

            // If the client gives up, the bot replaces it, and the next one's inventory is compared.
            case Phase.Returning when client.State == ClientState.Playing:
                ledger.Compare(client.Inventory);
                (_phase, _ticksLeft) = (Phase.Playing, null);
                Count++;
                return false;

            default:
                return false;
        }
    }

    private void Settle(GameClient client)
    {
        // Actions travel in inputs, so inputs go on until the last action is answered.
        if (!ledger.IsSettled)
        {
            client.Step(default);
            return;
        }

        client.Poll();
        if (client.State != ClientState.Playing || client.Statistics.InputsSafe != client.Statistics.InputsMade)
            return;

        ledger.Compare(client.Inventory);
        client.Leave();
        _phase = Phase.Leaving;
    }
}
