using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using System.Text;
using PlanetarySurvival.Engine;

namespace PlanetarySurvival.Native;

/// <summary>An event that the host has not taken yet.</summary>
/// <param name="Event">All of it but its texts and what depends on the origin.</param>
/// <param name="Text">Its text.</param>
/// <param name="Name">Its name.</param>
/// <param name="Subject">What is needed when it is taken: a mesh, a login, an HTTP request or an action's result.</param>
internal readonly record struct QueuedEvent(ClientEvent Event, string? Text = null, string? Name = null, object? Subject = null);

/// <summary>The events of one client. Any thread may add one.</summary>
internal sealed class EventQueue
{
    private readonly ConcurrentQueue<QueuedEvent> _events = [];
    private byte[] _texts = GC.AllocateArray<byte>(4096, pinned: true);

    public int Count => _events.Count;

    public void Add(in QueuedEvent next) => _events.Enqueue(next);

    /// <summary>The texts of the result stay in place until the next call.</summary>
    public bool TryTake(out ClientEvent next, out object? subject)
    {
        var isThere = _events.TryDequeue(out var queued);
        next = queued.Event;
        subject = queued.Subject;
        var http = subject as HttpQuestion;
        ReadOnlySpan<string?> texts = [queued.Name, queued.Text, http?.Method, http?.Url, http?.Authorization, http?.Body];
        var size = 0;
        foreach (var text in texts)
            size += Encoding.UTF8.GetByteCount(text.AsSpan()) + 1;
        if (size > _texts.Length)
            _texts = GC.AllocateArray<byte>(2 * size, pinned: true);

        var offset = 0;
        next.Name = Place(texts[0]);
        next.Text = Place(texts[1]);
        next.Http =
            new HttpCall { Method = Place(texts[2]), Url = Place(texts[3]), Authorization = Place(texts[4]), Body = Place(texts[5]) };
        return isThere;

        Utf8Text Place(string? text)
        {
            var address = Marshal.UnsafeAddrOfPinnedArrayElement(_texts, offset);
            offset += Encoding.UTF8.GetBytes(text.AsSpan(), _texts.AsSpan(offset));
            _texts[offset++] = 0;
            return new Utf8Text(address);
        }
    }
}
