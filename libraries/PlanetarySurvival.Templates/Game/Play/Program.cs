return await PlanetarySurvival.Play.PlayHost.RunAsync<Rules.Pasture>(args);
