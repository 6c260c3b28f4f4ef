using PlanetarySurvival.Simulation.Chat;

namespace PlanetarySurvival.Simulator;

internal sealed partial class Database
{
    /// <summary>Every request to store a report. The real database's limit and its check for repetitions are not simulated.</summary>
    public List<StoreReport> Reports { get; } = [];

    public StoreReport Store(StoreReport report)
    {
        Reports.Add(report);
        return report;
    }
}
