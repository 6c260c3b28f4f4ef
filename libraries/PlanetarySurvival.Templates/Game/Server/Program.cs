return await PlanetarySurvival.GameServer.GameServerHost.RunAsync<Rules.Pasture>(args);
