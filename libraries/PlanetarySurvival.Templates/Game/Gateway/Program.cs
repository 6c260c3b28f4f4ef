return await PlanetarySurvival.Gateway.GatewayHost.RunAsync(args);
