# For azd (Azure Developer CLI). The resulting deployment cannot carry the UDP game traffic; see docs/deploy.md.
name: planetary-survival
services:
  app:
    project: ./PlanetarySurvival.AppHost/PlanetarySurvival.AppHost.csproj
    language: dotnet
    host: containerapp
