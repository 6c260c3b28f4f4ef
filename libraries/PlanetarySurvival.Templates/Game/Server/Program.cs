using PlanetarySurvival.GameServer;

// Without this setting, a client that does not name the game may play, though it cannot see what the rules do to it.
return await GameServerHost.RunAsync<Rules.Pasture>([.. args, "--Simulation:RefuseClientsWithoutGame=true"]);
