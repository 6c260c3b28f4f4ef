namespace PlanetarySurvival.Engine
{
    /// <summary>A component's struct, as "ops game export" generates it.</summary>
    public interface IGameComponent
    {
        int ComponentNumber { get; }
    }

    /// <summary>An action's struct, as "ops game export" generates it.</summary>
    public interface IGameAction
    {
        int ActionNumber { get; }
    }
}
