namespace PlanetarySurvival.Integration.Tests;

/// <summary>Adds to a game from the template what a studio has already: an ordinary AppHost with a database and a web project.</summary>
internal static class StudioProjects
{
    public static void AddTo(string game)
    {
        Write("Shop/Shop.csproj", """<Project Sdk="Microsoft.NET.Sdk.Web" />""");
        Write("Shop/Program.cs", """
            var app = WebApplication.Create(args);
            var mesh = new HttpClient { BaseAddress = new(app.Configuration["MESH_URI"]!) };
            mesh.DefaultRequestHeaders.Authorization = new("Bearer", app.Configuration["MESH_APIKEY"]);
            app.MapGet("/buy", async () =>
                $"{(await mesh.PutAsJsonAsync("/v1/admin/players/grace/mail/order-1", new { items = new { wool = 3 } })).StatusCode}");
            app.Run();
            """);

        // The template names its projects by their paths, and this AppHost by the classes that Aspire generates.
        Write("Studio/Studio.csproj", Read("AppHost/AppHost.csproj").Replace("Private=\"false\"", "IsAspireProjectResource=\"true\""));
        Write("Studio/AppHost.cs", """
            using PlanetarySurvival.Hosting;

            if (args is ["--publisher", ..])
            {
                var publisher = DistributedApplication.CreateBuilder(MeshCommandLine.Parse(args));
                var published = publisher.AddPlanetaryMesh<Projects.Server, Projects.Coordinator, Projects.Gateway>("planetary-survival");
                publisher.AddDotnetProject("shop", "../Shop/Shop.csproj").WithReference(published.Resource.Gateway);
                return await MeshCommandLine.RunAsync(publisher);
            }

            var builder = DistributedApplication.CreateBuilder(new DistributedApplicationOptions { Args = args, DisableDashboard = true });
            var sql = builder.AddConnectionString("sql");
            var mesh = builder.AddPlanetaryMesh<Projects.Server, Projects.Coordinator, Projects.Gateway>("mesh", database: sql);
            mesh.WithPlay<Projects.Play>().WithReload();
            builder.AddDotnetProject("shop", "../Shop/Shop.csproj")
                .WithHttpEndpoint(int.Parse(builder.Configuration["shop-port"]!)).WithReference(mesh, MeshRole.Shop).WaitFor(mesh);
            builder.Build().Run();
            return 0;
            """);
        Write("Game.slnx", Read("Game.slnx")
            .Replace("</Solution>", """<Project Path="Shop/Shop.csproj" /><Project Path="Studio/Studio.csproj" /></Solution>"""));

        string Read(string file) => File.ReadAllText(Path.Combine(game, file));

        void Write(string file, string text)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(Path.Combine(game, file))!);
            File.WriteAllText(Path.Combine(game, file), text);
        }
    }
}
