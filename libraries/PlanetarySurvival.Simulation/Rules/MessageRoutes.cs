using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Rules;

/// <summary>
/// Brings a pending message to the region of its recipient. A posted one first travels to the place in its address. If a player is not
/// there, it follows the place in that player's row, where the next login will be, and waits.
/// </summary>
internal sealed class MessageRoutes(ServerWorld world, Surroundings surroundings)
{
    /// <summary>The messages that wait for long leave half of a region's room to the others.</summary>
    public const int WaitingMax = RegionEntities.CountMax / 2;
    public const int WaitingPerRecipientMax = 64;

    /// <summary>A recipient may move a little while the message is on its way.</summary>
    private const int RangeMetres = GameContext.RangeMetresMax + 10;

    /// <summary>A player nearer than this to a message is in its region, or is a ghost there.</summary>
    private const int SamePlaceMetres = RegionId.BorderZoneMetres / 2;

    private const uint Second = ProtocolLimits.TickRate;
    private const uint WaitsAfterTicks = 10 * Second;
    private const uint SearchTicksMax = 300 * Second;

    private readonly List<RegionView> _neighbours = [];

    /// <summary>Whether a recipient at this place may get the message. Regions and servers make no difference.</summary>
    public static bool Reaches(in Letter letter, WorldPosition place) =>
        (letter.Travels && letter.To.Id.IsPlayer) || letter.To.Place.DistanceMetres(place) <= RangeMetres;

    /// <summary>Takes over a message whose address is in the region, unless that would leave little room for the region's own.</summary>
    public static bool TryTakeOver(OwnedRegion region, in EntityRecord message, in Letter letter) =>
        letter.Travels && region.Id.Contains(letter.To.Place) && region.Entities.RoomForMessages > RegionEntities.CountMax / 4 &&
        region.Entities.Add((letter with { IsWaiting = false }).Reseal(message, letter.To.Place)) == BodyRefusal.None;

    /// <summary>
    /// Takes the next step for a message that was not delivered here. False if it would have to wait, and there is no room.
    /// </summary>
    /// <param name="region">Has the message.</param>
    /// <param name="pending">The message.</param>
    /// <param name="letter">What it says.</param>
    /// <param name="isRefused">Whether its recipient has refused it. It has ten more seconds then.</param>
    public bool TryForward(OwnedRegion region, GameEntity pending, in Letter letter, bool isRefused)
    {
        // A split or merge waits until the region has no open transfer.
        if (letter.Kind is LetterKind.Move or LetterKind.Unknown || region.Lifecycle.IsQuiescing)
            return true;

        var (to, age) = (letter.To, world.Tick - pending.SinceTick!.Value);
        var hasArrived = !letter.Travels || (region.Id.Contains(to.Place) && pending.Record.Body.Place == to.Place);
        var mayWait = letter.Travels && !isRefused && (to.Id.IsPlayer || letter is { Kind: LetterKind.Returned, To.NamedType: > 0 });
        var soon = world.RunningTime.ToUnixTimeMilliseconds() + Letter.NearMilliseconds;
        if (!mayWait && (hasArrived || isRefused) && letter.Travels && letter.ExpiresAt > soon)
        {
            Change(region, pending, letter with { ExpiresAt = soon });
        }
        else if (mayWait && hasArrived && !letter.IsWaiting && age > WaitsAfterTicks)
        {
            if (region.Entities.Game.WaitingCount >= WaitingMax || region.Entities.Game.WaitingFor(to.Id) >= WaitingPerRecipientMax)
                return false;
            Change(region, pending, letter with { IsWaiting = true });
        }
        else if (surroundings.TryFind(to.Id, out var found) && Reaches(letter, found.Entity.Place) && (hasArrived || age < Second))
        {
            // A transfer does not say why it was refused. The player's own region has to take the message over, to end it if need be.
            if (found.Region != region.Id && mayWait && age >= Second && !found.Region.Contains(to.Place))
                Readdress(region, pending, letter, Inside(found.Region, found.Entity.Place));
            else if (found.Region != region.Id)
                Transfer(region, pending, world.Map.RegionAround(found.Region) ?? world.Map.RegionAt(found.Entity.Place), null);
        }
        else if (!hasArrived)
        {
            Travel(region, pending, letter);
        }
        else if (world.Tick >= pending.SearchTick && !to.Id.IsNone && to.NamedType == 0)
        {
            Search(region, pending, letter, age);
        }

        return true;
    }

    /// <summary>Sends an undelivered message back to the place where it was sent, where its handler is to run.</summary>
    public void Bounce(OwnedRegion region, GameEntity pending, in Letter letter)
    {
        var expiresAt = world.RunningTime.ToUnixTimeMilliseconds() + Letter.PostedMilliseconds;
        Readdress(region, pending, letter with { To = default, ExpiresAt = expiresAt }, letter.From.Place);
    }

    private static void Readdress(OwnedRegion region, GameEntity pending, in Letter letter, WorldPosition place)
    {
        Change(region, pending, letter with { To = letter.To with { Place = place }, IsWaiting = false });
        pending.SinceTick = null;
        pending.RetryTick = 0;
    }

    // A player can stand a few metres outside its region.
    private static WorldPosition Inside(RegionId region, WorldPosition place)
    {
        var (low, last) = (region.Origin, (long)region.EdgeMetres * WorldPosition.UnitsPerMetre - 1);
        return new(Math.Clamp(place.X, low.X, low.X + last), Math.Clamp(place.Y, low.Y, low.Y + last),
            Math.Clamp(place.Z, low.Z, low.Z + last));
    }

    private static void Change(OwnedRegion region, GameEntity pending, in Letter letter) =>
        region.Entities.Change(letter.Reseal(pending.Record, pending.Record.Body.Place));

    private void Travel(OwnedRegion region, GameEntity pending, in Letter letter)
    {
        if (region.Id.Contains(letter.To.Place))
            region.Entities.Change(letter.Reseal(pending.Record, letter.To.Place));
        else
            Transfer(region, pending, world.Destinations.Reach(letter.To.Place, region), letter.To.Place);
    }

    private void Search(OwnedRegion region, GameEntity pending, in Letter letter, uint age)
    {
        if (!letter.To.Id.IsPlayer)
        {
            if (age >= Second)
                Probe(region, pending, letter.To.Place, turn: age / Second);
        }
        else if (letter.Travels && world.Destinations.TryLocate(new PlayerId(letter.To.Id.Value), out var saved))
        {
            pending.SearchTick = world.Tick + Math.Clamp(age, Second, SearchTicksMax);
            if (saved is { } place && place.DistanceMetres(letter.To.Place) >= SamePlaceMetres)
                Readdress(region, pending, letter, place);
        }
    }

    // Other servers send no copies of sleeping entities, so their regions in range are offered the message in turn.
    private void Probe(OwnedRegion region, GameEntity pending, WorldPosition place, uint turn)
    {
        pending.SearchTick = world.Tick + Second;
        _neighbours.Clear();
        for (var i = 0; i < Surroundings.Corners; i++)
        {
            if (world.Destinations.Reach(Surroundings.Corner(place, RangeMetres, i), region) is { } other && other.Owner != world.Server &&
                !_neighbours.Contains(other))
                _neighbours.Add(other);
        }

        if (_neighbours.Count > 0)
            Transfer(region, pending, _neighbours[(int)(turn % _neighbours.Count)], null);
    }

    private void Transfer(OwnedRegion region, GameEntity pending, RegionView? target, WorldPosition? place)
    {
        if (target is { Open: true, Owner: { } owner } && target.Region != region.Id && world.IsLinked(owner))
            region.Transfers.Queue(pending.Record.Body.Id, target.Region, new TransferPayload.Message(place));
    }
}
