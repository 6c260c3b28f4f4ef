// Serves the survival game to a browser: dotnet run --project samples/Play -- --gateway http://127.0.0.1:8080 --port 8090
return await PlanetarySurvival.Play.PlayHost.RunAsync<PlanetarySurvival.Samples.Survival>(args);
