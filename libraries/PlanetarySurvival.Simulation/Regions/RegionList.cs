namespace PlanetarySurvival.Simulation.Regions;

/// <summary>Some of a server's regions. A <c>foreach</c> over them notes each in the <see cref="TickTrail"/>, so no stage can forget to.</summary>
internal class RegionList(TickTrail trail) : List<OwnedRegion>
{
    public new Visits GetEnumerator() => new(base.GetEnumerator(), trail);

    public struct Visits(Enumerator regions, TickTrail trail) : IDisposable
    {
        // Within another region's work, there is nothing to note.
        private readonly bool _isOutermost = trail.Place.Region == 0;
        private Enumerator _regions = regions;
        private readonly TickTrail.Visit _visit = trail.Place.Region == 0 ? new(trail, trail.Place) : default;

        public OwnedRegion Current => _regions.Current;

        public bool MoveNext()
        {
            if (!_regions.MoveNext())
                return false;

            if (_isOutermost)
                trail.MoveTo(Current.Id);
            return true;
        }

        public readonly void Dispose() => _visit.Dispose();
    }
}
