using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Core;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.GameServer.Mesh;

/// <summary>Reads the map as it is sent.</summary>
internal static class MeshMapReading
{
    /// <summary>
    /// Reads everything, or what is new since the known map, which was named in the request. False if something in it does not exist, such as a region
    /// outside of the octree, or if it is to be added to another map.
    /// </summary>
    public static bool TryRead(Wire.MeshMap map, MeshView known, [NotNullWhen(true)] out MeshView? view)
    {
        view = null;
        var before = map.Since == 0 ? MeshView.Empty : known;
        if (before.Revision != map.Since)
            return false;

        var servers = map.ServersGone.Distinct().ToDictionary(name => name, _ => (ServerView?)null, StringComparer.Ordinal);
        foreach (var entry in map.Servers)
        {
            if (!TryRead(entry, out var server))
                return false;

            // Of several incarnations the living one counts.
            if (!servers.TryGetValue(server.Name, out var other) || other is not { Alive: true })
                servers[server.Name] = server;
        }

        var regions = new Dictionary<RegionId, RegionView?>();
        foreach (var packed in map.RegionsGone)
        {
            if (!RegionId.TryUnpack(packed, out var id) || !regions.TryAdd(id, null))
                return false;
        }

        foreach (var entry in map.Regions)
        {
            if (!TryRead(entry, out var region) || !regions.TryAdd(region.Region, region))
                return false;
        }

        view = new MeshView(
            map.Revision, After(before.Servers, server => server.Name, servers, StringComparer.Ordinal),
            After(before.Regions, region => region.Region, regions, Comparer<RegionId>.Default))
        {
            Mark = map.Mark,
        };
        return true;
    }

    /// <summary>The advice in a reply. A change that names no valid region or incarnation is left out, so it is never reported as prepared.</summary>
    public static LeaderAdvice Advice(Wire.HeartbeatReply reply)
    {
        if (reply is { ReplicaChanges.Count: 0, Isolations.Count: 0, OthersReachDatabase: false })
            return LeaderAdvice.None;

        var changes = ImmutableArray.CreateBuilder<ReplicaChange>();
        foreach (var change in reply.ReplicaChanges)
        {
            if (RegionId.TryUnpack(change.Region, out var region) && TryRead(change.NextIncarnation, out var next))
                changes.Add(new ReplicaChange(region, change.Epoch, change.Id, change.Next.Length == 0 ? null : new Heir(change.Next, next)));
        }

        var isolations = reply.Isolations.Select(one => new Isolation(
            RegionId.TryUnpack(one.Region, out var id) ? id : default, new PlayerId(one.Player), one.Handler, one.Detail, one.Suspect));
        return new LeaderAdvice(changes.ToImmutable(), reply.OthersReachDatabase) { Isolations = [.. isolations] };
    }

    // In the order of their keys, so that it does not matter by which steps a map came. What is gone is null.
    private static List<T> After<TKey, T>(ImmutableArray<T> before, Func<T, TKey> key, Dictionary<TKey, T?> changes, IComparer<TKey> order)
        where TKey : notnull where T : class
    {
        var after = new List<T>(before.Length + changes.Count);
        foreach (var known in before)
        {
            if (!changes.Remove(key(known), out var now))
                after.Add(known);
            else if (now is not null)
                after.Add(now);
        }

        var count = after.Count;
        after.AddRange(changes.Values.OfType<T>());
        if (after.Count > count)
            after.Sort((a, b) => order.Compare(key(a), key(b)));
        return after;
    }

    /// <summary>An incarnation; empty bytes are none (<c>default</c>).</summary>
    public static bool TryRead(Google.Protobuf.ByteString bytes, out Guid incarnation)
    {
        incarnation = bytes.Length == 16 ? new Guid(bytes.Span) : default;
        return bytes.Length is 0 or 16;
    }

    private static bool TryRead(Wire.ServerEntry entry, [NotNullWhen(true)] out ServerView? server)
    {
        server = null;
        var addresses = entry.Addresses ?? new Wire.ServerAddresses();
        if (entry.Name.Length == 0 || !TryRead(entry.Incarnation, out var incarnation) || addresses.GamePort > ushort.MaxValue)
            return false;

        server = new ServerView(
            entry.Name, incarnation,
            Alive: entry.State is Wire.ServerState.Ready or Wire.ServerState.Draining, Ready: entry.State is Wire.ServerState.Ready,
            addresses.GameHost, (ushort)addresses.GamePort, addresses.Grpc);
        return true;
    }

    private static bool TryRead(Wire.RegionEntry entry, [NotNullWhen(true)] out RegionView? region)
    {
        region = null;
        if (!RegionId.TryUnpack(entry.Region, out var id) || !TryRead(entry.OwnerIncarnation, out var owner) ||
            !TryRead(entry.BackupIncarnation, out var backup))
            return false;

        region = new RegionView(
            id, entry.Epoch, NullIfEmpty(entry.Owner), owner, NullIfEmpty(entry.Backup), backup, entry.BackupSynced, entry.Open, entry.Moving)
        {
            IsSplitting = entry.Dividing,
            IsMerging = entry.Uniting,
            Cold = entry.Cold,
        };
        return true;
    }

    private static string? NullIfEmpty(string text) => text.Length == 0 ? null : text;
}
