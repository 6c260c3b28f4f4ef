using PlanetarySurvival.GameServer;

// Without this setting, a client that does not name the game may play, and none of the rules applies to it.
return await GameServerHost.RunAsync<Rules.Pasture>([.. args, "--Simulation:RefuseClientsWithoutGame=true"]);
