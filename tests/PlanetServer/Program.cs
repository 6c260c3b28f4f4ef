using PlanetarySurvival.GameServer;
using PlanetarySurvival.PlanetServer;

return await GameServerHost.RunAsync<Highlands>(args);
