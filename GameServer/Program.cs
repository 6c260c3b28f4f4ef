using PlanetarySurvival.GameServer;
using PlanetarySurvival.ServiceDefaults;

BatchScheduling.Begin();
return await ServerProcess.RunAsync(() => GameServerApp.Build(args));
