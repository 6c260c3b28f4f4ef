using PlanetarySurvival.Hosting;

var builder = DistributedApplication.CreateBuilder(MeshCommandLine.Parse(args));
var mesh = builder.AddPlanetaryMesh("mesh");

// Either can be your own: from AddPostgres, AddRedis or AddConnectionString.
var world = mesh.AddDatabase();
var cache = mesh.AddCache();

var coordinators = mesh.AddCoordinators("../Coordinator/Coordinator.csproj", world);
mesh.AddGameServers("../Server/Server.csproj", coordinators, world, cache);
mesh.AddGateway("../Gateway/Gateway.csproj", coordinators, world, cache);
mesh.WithMonitoring();

// Only in a local run: the game in a browser, and each saved rule in the running world.
mesh.WithPlay("../Play/Play.csproj").WithReload();

// A service of your own gets MESH_URI and MESH_APIKEY, and is deployed with the mesh:
// builder.AddDotnetProject("shop", "../Shop/Shop.csproj").WithReference(mesh, MeshRole.Shop).WaitFor(mesh);

return await MeshCommandLine.RunAsync(builder);
