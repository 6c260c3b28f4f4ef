using Spectre.Console;

namespace PlanetarySurvival.Ops.Inspecting;

/// <summary>The tables of <c>ops show</c>.</summary>
internal static class StateTables
{
    public static Table Details(StoredState state)
    {
        var table = Cells.New("Name", "Value");
        Add("id", state.Id);
        Add("name", state.Name);
        Add("place", $"{state.Place}");
        Add("items", string.Join(", ", state.Items.Select(item => $"{item.Value} {item.Key}")));
        foreach (var (component, fields) in state.Components)
        {
            foreach (var (field, value) in fields)
                Add($"{component}.{field}", value);
        }

        return table;

        void Add(string name, string value) => table.AddRow(Cells.Word(name), Cells.Sentence(value, Color.Default));
    }

    public static Table List(IReadOnlyList<StoredState> states)
    {
        var table = Cells.New("Id", "Type", "Place", "Components");
        foreach (var state in states)
        {
            var components = state.Components.Select(
                component => $"{component.Key} ({string.Join(", ", component.Value.Select(field => $"{field.Key} = {field.Value}"))})");
            table.AddRow(
                Cells.Word(state.Id), Cells.Word(state.Name), Cells.Word($"{state.Place}"),
                Cells.Sentence(string.Join(", ", components), Color.Default));
        }

        return table;
    }
}
