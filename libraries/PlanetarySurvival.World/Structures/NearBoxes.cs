namespace PlanetarySurvival.World.Structures;

/// <summary>The boxes of structures, pieces and plants around a place, in that order. It is its own enumerator.</summary>
internal ref struct NearBoxes(ReadOnlySpan<SolidBox> structures, ReadOnlySpan<SolidBox> pieces, ReadOnlySpan<SolidBox> plants)
{
    private ReadOnlySpan<SolidBox> _first = structures;
    private ReadOnlySpan<SolidBox> _second = pieces;
    private ReadOnlySpan<SolidBox> _third = plants;
    private int _next;

    public readonly ref readonly SolidBox Current => ref _first[_next - 1];

    public readonly NearBoxes GetEnumerator() => this;

    public bool MoveNext()
    {
        while (_next == _first.Length)
        {
            if (_second.IsEmpty && _third.IsEmpty)
                return false;

            _first = _second;
            _second = _third;
            _third = default;
            _next = 0;
        }

        _next++;
        return true;
    }
}
