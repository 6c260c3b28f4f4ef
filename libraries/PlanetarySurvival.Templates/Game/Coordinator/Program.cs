return await PlanetarySurvival.MeshCoordinator.CoordinatorHost.RunAsync(args);
