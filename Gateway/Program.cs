using PlanetarySurvival.Gateway;

return await GatewayHost.RunAsync(args);
