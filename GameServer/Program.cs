using PlanetarySurvival.GameServer;
using PlanetarySurvival.Samples;

return await GameServerHost.RunAsync<Survival>(args);
