parameters:
  game_server:
    game_server_image: "text"
  gateway:
    gateway_image: "text"
  mesh_coordinator:
    mesh_coordinator_image: "text"
config:
  game_server:
    OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY: "text"
    ASPNETCORE_FORWARDEDHEADERS_ENABLED: "text"
    Mesh__Name: "text"
    HTTP_PORTS: "text"
    Endpoints__Host: "text"
    Endpoints__Game: "text"
    Endpoints__LiteNetLibOffset: "text"
    Endpoints__Query: "text"
    Endpoints__Gossip: "text"
    Endpoints__Http: "text"
    Endpoints__Telemetry: "text"
    Endpoints__Grpc: "text"
    Journal__Folder: "text"
  gateway:
    OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY: "text"
    ASPNETCORE_FORWARDEDHEADERS_ENABLED: "text"
    Mesh__Name: "text"
    HTTP_PORTS: "text"
    Endpoints__Host: "text"
    Endpoints__Http: "text"
    Endpoints__Https: "text"
    Endpoints__Edge: "text"
    Endpoints__LiteNetLibOffset: "text"
    Endpoints__Telemetry: "text"
  mesh_coordinator:
    OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY: "text"
    ASPNETCORE_FORWARDEDHEADERS_ENABLED: "text"
    Mesh__Name: "text"
    HTTP_PORTS: "text"
    Endpoints__Host: "text"
    Endpoints__Http: "text"
    Endpoints__Grpc: "text"
    Endpoints__Gossip: "text"
    Raft__DataFolder: "text"
