using Microsoft.Extensions.Options;
using Microsoft.Win32.SafeHandles;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;

namespace PlanetarySurvival.GameServer.Journals;

/// <summary>
/// Writes the logs of this server's regions to its disk, beside the tick. What waits is written and flushed together, however much that is; then the
/// simulation hears up to where it is safe. A disk that fails, is full or too slow is no reason to stop: the simulation is told that nothing is written,
/// and that it begins anew once it can.
/// </summary>
internal sealed partial class Journal(
    JournalFiles files, IOptions<JournalOptions> options, ServerMetrics metrics, TimeProvider time, ILogger<Journal> logger) : BackgroundService
{
    private readonly BoundedQueue<(byte[] Frame, int Length)> _queue = new(JournalLimits.RecordsQueuedMax);
    private readonly BufferPool _buffers = new();
    private readonly AutoResetEvent _added = new(false);
    private readonly List<(byte[] Frame, int Length)> _taken = new(JournalLimits.RecordsAtOnceMax);
    private readonly List<ReadOnlyMemory<byte>> _parts = new(JournalLimits.RecordsAtOnceMax);
    private readonly Dictionary<(RegionId Region, ulong Epoch), ulong> _numbers = [];

    // Bounded by what is written.
    private readonly BoundedQueue<News> _news = new(int.MaxValue);
    private SafeFileHandle? _handle;
    private long _file;
    private long _length;
    private long _queuedBytes;
    private long _writingSince;
    private volatile bool _isOpen;
    private volatile bool _isOverrun;
    private volatile string? _problem;

    private enum NewsKind : byte
    {
        Begun,
        Failed,
        Written,
    }

    /// <summary>Why nothing is written now; null if all is well, or if there is no journal.</summary>
    public string? Problem => _problem ??
        (Volatile.Read(ref _writingSince) is not 0 and var since && time.GetElapsedTime(since) > JournalLimits.SlowAfter ? "A disk write is stalled." : null);

    /// <summary>Bytes that wait to be written.</summary>
    public long BytesQueued => Volatile.Read(ref _queuedBytes);

    /// <summary>Takes a record. Called by the tick thread; <see cref="Wake"/> follows.</summary>
    public void Add(ReadOnlySpan<byte> record)
    {
        // After one that was lost none counts until the journal begins anew.
        if (!_isOpen || _isOverrun)
            return;

        var length = JournalFormat.FrameHeaderSize + record.Length;
        var frame = _buffers.Rent(length);
        record.CopyTo(frame.AsSpan(JournalFormat.FrameHeaderSize));
        if (Interlocked.Add(ref _queuedBytes, length) <= JournalLimits.BytesQueuedMax && _queue.TryEnqueue((frame, length)))
            return;

        Interlocked.Add(ref _queuedBytes, -length);
        _isOverrun = true;
    }

    /// <summary>Has what was added written.</summary>
    public void Wake()
    {
        if (_queue.Count > 0)
            _added.Set();
    }

    /// <summary>Tells the simulation what happened since the last tick. Called by the tick thread.</summary>
    public void DrainInto(Simulation.Simulation simulation)
    {
        while (_news.TryDequeue(out var news))
        {
            switch (news.Kind)
            {
                case NewsKind.Begun:
                    simulation.JournalBegun();
                    break;
                case NewsKind.Failed:
                    simulation.JournalFailed();
                    break;
                case NewsKind.Written:
                    simulation.JournalWritten(news.Region, news.Epoch, news.Number);
                    break;
            }
        }
    }

    /// <summary>Writes on a thread of its own: a flush blocks, and must neither hold up the thread pool nor wait for it.</summary>
    protected override Task ExecuteAsync(CancellationToken stoppingToken) => files.IsOn
        ? Task.Factory.StartNew(
            () => BatchScheduling.Exempt(() => Run(stoppingToken)), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default)
        : Task.CompletedTask;

    private void Run(CancellationToken stoppingToken)
    {
        Thread.CurrentThread.Name = "Journal";
        using var wakeAtEnd = stoppingToken.Register(() => _added.Set());
        while (!stoppingToken.IsCancellationRequested)
        {
            if (_handle is null && !Try(Begin))
            {
                Task.WaitAny([Task.Delay(JournalLimits.RetryAfter, time, stoppingToken)], CancellationToken.None);
                continue;
            }

            _added.WaitOne();
            Try(WriteAll);
        }

        _handle?.Dispose();
    }

    private void Begin()
    {
        if (files.Bytes >= options.Value.BytesMax)
            throw new IOException($"The journal has reached Journal:BytesMax ({options.Value.BytesMax} bytes), and no file can be deleted yet.");

        var former = _handle;
        (_file, _handle) = files.Begin();
        _length = JournalFormat.Beginning.Length + JournalFormat.CommitMarkerSize;
        former?.Dispose();
        if (_problem is not null)
            Log.Begun(logger);
        _problem = null;
        _isOpen = true;
        _news.EnqueueAlways(new News(NewsKind.Begun));
    }

    private void WriteAll()
    {
        while (Take())
        {
            var began = time.GetTimestamp();
            Volatile.Write(ref _writingSince, began);
            var length = files.Append(_handle!, _length, _parts) - _length;
            Volatile.Write(ref _writingSince, 0);
            _length += length;
            metrics.JournalFlushed(length, time.GetElapsedTime(began));
            Answer();
        }

        if (_isOverrun)
            throw new IOException("The write queue overflowed because the disk is too slow.");
        if (_length >= options.Value.FileBytesMax)
            Begin();
    }

    private bool Take()
    {
        _taken.Clear();
        _parts.Clear();
        while (_taken.Count < JournalLimits.RecordsAtOnceMax && _queue.TryDequeue(out var record))
        {
            Interlocked.Add(ref _queuedBytes, -record.Length);
            JournalFormat.Seal(record.Frame.AsSpan(0, record.Length));
            _taken.Add(record);
            _parts.Add(record.Frame.AsMemory(0, record.Length));
        }

        return _taken.Count > 0;
    }

    private void Answer()
    {
        foreach (var (frame, length) in _taken)
        {
            if (JournalRecord.TryRead(frame.AsSpan(JournalFormat.FrameHeaderSize..length), out var record))
            {
                files.Note(_file, record);
                _numbers[(record.Region, record.Epoch)] = record.Number;
            }

            _buffers.Return(frame);
        }

        foreach (var ((region, epoch), number) in _numbers)
            _news.EnqueueAlways(new News(NewsKind.Written, region, epoch, number));
        _numbers.Clear();
    }

    private bool Try(Action work)
    {
        try
        {
            work();
            return true;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            Fail(exception.Message);
            return false;
        }
    }

    // What was lost on the way is not written later: the next file begins with everything.
    private void Fail(string problem)
    {
        _isOpen = false;
        Volatile.Write(ref _writingSince, 0);
        while (_queue.TryDequeue(out var record))
            Interlocked.Add(ref _queuedBytes, -record.Length);
        _isOverrun = false;
        _handle?.Dispose();
        _handle = null;
        metrics.JournalFailed();
        if (_problem is null)
            Log.Failed(logger, problem);
        _problem = problem;
        _news.EnqueueAlways(new News(NewsKind.Failed));
    }

    private readonly record struct News(NewsKind Kind, RegionId Region = default, ulong Epoch = 0, ulong Number = 0);

    private static partial class Log
    {
        [LoggerMessage(2040, LogLevel.Error,
            "Journal writes are failing: {Problem} Until they work again, inputs are acknowledged only after a database commit.")]
        public static partial void Failed(ILogger logger, string problem);

        [LoggerMessage(2041, LogLevel.Information, "Journal writes have resumed.")]
        public static partial void Begun(ILogger logger);
    }
}
