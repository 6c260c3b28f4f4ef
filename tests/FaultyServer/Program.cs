using PlanetarySurvival.FaultyServer;
using PlanetarySurvival.GameServer;

return await GameServerHost.RunAsync<FaultyGame>(args);
