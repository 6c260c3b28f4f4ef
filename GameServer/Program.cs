using PlanetarySurvival.GameServer;

return await ServerProcess.RunAsync(() => GameServerApp.Build(args));
