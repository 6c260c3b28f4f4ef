namespace PlanetarySurvival.Hosting.Launch;

/// <summary>The links that the dashboard shows for a resource.</summary>
internal static class Links
{
    /// <summary>Moves the bare addresses of endpoints from the resource table to the resource's details.</summary>
    public static IResourceBuilder<T> WithNamedLinksOnly<T>(this IResourceBuilder<T> resource) where T : IResource => resource.WithUrls(context =>
    {
        foreach (var url in context.Urls.Where(url => url.DisplayText is null))
            url.DisplayLocation = UrlDisplayLocation.DetailsOnly;
    });

    /// <summary>Adds a named link to a path of an endpoint.</summary>
    public static IResourceBuilder<T> WithLink<T>(this IResourceBuilder<T> resource, string text, string path, string endpoint = "http")
        where T : IResourceWithEndpoints => resource.WithUrlForEndpoint(endpoint, _ => new() { Url = path, DisplayText = text });
}
