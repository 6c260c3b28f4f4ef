using System.Security.Cryptography;
using System.Text.Json.Serialization;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.AspNetCore.RateLimiting;
using Microsoft.OpenApi;
using PlanetarySurvival.Gateway.Admission;
using PlanetarySurvival.Gateway.Safeguards;
using PlanetarySurvival.ServiceDefaults;
using Scalar.AspNetCore;

namespace PlanetarySurvival.Gateway.Reference;

/// <summary>The HTTP APIs described: this one's at <c>/openapi/v1.json</c>, and a page with those of all programs at <c>/reference</c>.</summary>
internal static class ReferenceSetup
{
    private const string Token = "token";
    private const string Key = "key";

    public static void AddReference(this WebApplicationBuilder builder)
    {
        builder.Services.AddHttpContextAccessor();
        builder.Services.ConfigureHttpJsonOptions(json => json.SerializerOptions.NumberHandling = JsonNumberHandling.Strict);
        builder.Services.AddOpenApi(document => document
            .Introduce("gateway API", "Accounts, logins and tickets for players, and player administration for operators. Errors are application/problem+json.")
            .AddDocumentTransformer((description, _, _) =>
            {
                AddScheme(description, Token, "A player's access token from POST /v1/sessions.");
                AddScheme(description, Key, "The API key of an operator or a service.");
                return Task.CompletedTask;
            })
            .AddOperationTransformer((operation, context, _) =>
            {
                Complete(operation, context);
                return Task.CompletedTask;
            }));
    }

    public static void MapReference(this WebApplication app)
    {
        app.MapOpenApi().RequireRateLimiting(RateLimits.PerAddress);
        app.MapScalarApiReference("/reference", (page, context) =>
        {
            // Its scripts come from this program. It sets styles as it goes, and those cannot be listed.
            var nonce = Convert.ToBase64String(RandomNumberGenerator.GetBytes(16));
            context.Response.Headers.ContentSecurityPolicy = $"{SafeguardsSetup.NothingAllowed}; script-src 'nonce-{nonce}' 'strict-dynamic'; " +
                "style-src 'self' 'unsafe-inline'; img-src 'self' data:; font-src 'self' data:; connect-src 'self'";
            page.WithNonce(nonce).WithTitle("Planetary Survival: HTTP APIs")
                .AddDocument("gateway", "Gateway", "/openapi/v1.json", isDefault: true)
                .AddDocument("coordinator", "Mesh", "/coordinator/openapi/v1.json")
                .AddDocument("game-server", "Game server", "/api/openapi/v1.json")
                .DisableDefaultFonts().DisableTelemetry().DisableAgent().DisableMcp().HideClientButton().HideDeveloperTools();
        });
    }

    private static void AddScheme(OpenApiDocument description, string name, string text) => description.AddComponent<IOpenApiSecurityScheme>(
        name, new OpenApiSecurityScheme { Type = SecuritySchemeType.Http, Scheme = "bearer", Description = text });

    /// <summary>What follows from the rules of an endpoint is not written down at each.</summary>
    private static void Complete(OpenApiOperation operation, OpenApiOperationTransformerContext context)
    {
        var rules = context.Description.ActionDescriptor.EndpointMetadata;
        if (rules.OfType<IAuthorizeData>().LastOrDefault() is { } access)
        {
            var scheme = access.Policy is null or AdmissionSetup.LocalDevelopmentOrToken ? Token : Key;
            operation.Security = [new() { [new OpenApiSecuritySchemeReference(scheme, context.Document)] = [] }];
            Answer(StatusCodes.Status401Unauthorized, $"The {scheme} is missing, invalid or expired.");
            if (access.Policy is AdmissionSetup.Operators or AdmissionSetup.Admins)
                Answer(StatusCodes.Status403Forbidden, $"The API key's role is insufficient: this endpoint is for {access.Policy}.");
        }

        if (rules.OfType<EnableRateLimitingAttribute>().Any())
            Answer(StatusCodes.Status429TooManyRequests, "Too many requests. Retry-After gives the seconds to wait.");
        if (operation.RequestBody is not null)
        {
            Answer(StatusCodes.Status400BadRequest, "The body is invalid. The problem's detail gives the cause.");
            Answer(StatusCodes.Status413PayloadTooLarge, $"The body is larger than {JsonBody.SizeMax} bytes.");
            Answer(StatusCodes.Status415UnsupportedMediaType, "The body is not application/json.");
        }

        void Answer(int status, string text) => (operation.Responses ??= []).TryAdd($"{status}", new OpenApiResponse { Description = text });
    }
}
