using PlanetarySurvival.MeshCoordinator;

return await CoordinatorHost.RunAsync(args);
