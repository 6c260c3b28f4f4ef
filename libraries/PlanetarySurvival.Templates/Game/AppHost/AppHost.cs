using PlanetarySurvival.Hosting;

return await MeshHost.RunAsync<Projects.Server, Projects.Coordinator, Projects.Gateway>(args, mesh =>
{
    // Your own services go here: mesh.Builder.AddProject<Projects.Shop>("shop").WithReference(mesh.Gateway);
});
