namespace PlanetarySurvival.Simulation.State;

/// <summary>A server's regions. A <c>foreach</c> over them notes each in the <see cref="TickTrail"/>, so no stage can forget to.</summary>
internal sealed class OwnedRegions(TickTrail trail) : List<OwnedRegion>
{
    public new Visits GetEnumerator() => new(base.GetEnumerator(), trail);

    public struct Visits(Enumerator regions, TickTrail trail) : IDisposable
    {
        // Within another region's work, there is nothing to note.
        private readonly bool _isOutermost = trail.Place.Region == 0;
        private Enumerator _regions = regions;
        private TickTrail.Visit _visit;

        public OwnedRegion Current => _regions.Current;

        public bool MoveNext()
        {
            Dispose();
            var hasNext = _regions.MoveNext();
            _visit = hasNext && _isOutermost ? trail.Enter(Current.Id) : default;
            return hasNext;
        }

        public readonly void Dispose() => _visit.Dispose();
    }
}
