namespace PlanetarySurvival.Contracts.Congestion;

/// <summary>
/// Finds the congestion of a link that drops datagrams instead of queueing them, such as a policer. It judges runs of 48 datagrams.
/// </summary>
internal sealed class LossWatch
{
    private const int RunDatagrams = 48;

    /// <summary>Beyond the link's random loss.</summary>
    private const double LossMax = 0.15;

    /// <summary>More losses in a row are an outage, which says nothing about the rate.</summary>
    private const int LostInRowMax = 4;

    // The mean loss, as far as a decrease has shown it to be random.
    private double _randomLoss;
    private double _provenLoss;
    private double _loss;
    private bool _hasDecreased;
    private long _countsFrom = long.MinValue;
    private long _beganAt;
    private long _arrivedBytes;
    private int _count;
    private int _lost;
    private int _lostInRow;

    /// <summary>In the run that was judged last.</summary>
    public double DeliveredBytesPerSecond { get; private set; }

    /// <summary>Takes the fate of the next datagram.</summary>
    public LossVerdict Add(long sentAt, int bytes, bool hasArrived)
    {
        _lostInRow = hasArrived ? 0 : _lostInRow + 1;
        if (sentAt < _countsFrom || _lostInRow > LostInRowMax)
            return LossVerdict.Open;

        if (_count++ == 0)
        {
            _beganAt = sentAt;
            _arrivedBytes = 0;
            _lost = 0;
        }

        _lost += hasArrived ? 0 : 1;
        _arrivedBytes += hasArrived ? bytes : 0;
        if (_count < RunDatagrams)
            return LossVerdict.Open;

        _count = 0;
        DeliveredBytesPerSecond = _arrivedBytes * 1e6 / Math.Max(sentAt - _beganAt, 1);
        return Judge((double)_lost / RunDatagrams);
    }

    /// <summary>The rate was lowered after <see cref="LossVerdict.Congestion"/>. The next run shows whether that helps.</summary>
    public void Decreased(long effectiveAt)
    {
        _hasDecreased = true;
        IgnoreUntil(effectiveAt);
    }

    /// <summary>The losses of what was sent before a time say nothing about the rate.</summary>
    public void IgnoreUntil(long time)
    {
        _countsFrom = Math.Max(_countsFrom, time);
        _count = 0;
    }

    private LossVerdict Judge(double loss)
    {
        var isUnchanged = _hasDecreased && loss > _loss / 2;
        _hasDecreased = false;
        _loss = loss;
        _provenLoss = isUnchanged ? loss : _randomLoss < LossMax / 4 ? 0 : _provenLoss;
        _randomLoss = isUnchanged ? loss : Math.Min(_provenLoss, _randomLoss + (loss - _randomLoss) / 8);
        return isUnchanged ? LossVerdict.Random : loss > _randomLoss + LossMax ? LossVerdict.Congestion : LossVerdict.Normal;
    }
}

internal enum LossVerdict
{
    /// <summary>The run is not complete.</summary>
    Open,
    Normal,
    Congestion,

    /// <summary>A lower rate has not lessened the loss.</summary>
    Random,
}
