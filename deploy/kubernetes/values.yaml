parameters:
  game_server:
    game_server_image: "game-server:latest"
  gateway:
    gateway_image: "gateway:latest"
  mesh_coordinator:
    mesh_coordinator_image: "mesh-coordinator:latest"
secrets: {}
config:
  game_server:
    OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY: "in_memory"
    ASPNETCORE_FORWARDEDHEADERS_ENABLED: "true"
    Mesh__Name: "game-server"
    HTTP_PORTS: "8080"
    Endpoints__Host: "*"
    Endpoints__Game: "7777"
    Endpoints__LiteNetLibOffset: "3"
    Endpoints__Query: "7778"
    Endpoints__Gossip: "7946"
    Endpoints__Http: "8080"
    Endpoints__Telemetry: "8081"
    Endpoints__Grpc: "9090"
    Journal__Folder: "/data/journal"
  gateway:
    OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY: "in_memory"
    ASPNETCORE_FORWARDEDHEADERS_ENABLED: "true"
    Mesh__Name: "gateway"
    HTTP_PORTS: "8080"
    Endpoints__Host: "*"
    Endpoints__Http: "8080"
    Endpoints__Https: "8443"
    Endpoints__Edge: "7777"
    Endpoints__LiteNetLibOffset: "3"
    Endpoints__Telemetry: "8081"
  mesh_coordinator:
    OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY: "in_memory"
    ASPNETCORE_FORWARDEDHEADERS_ENABLED: "true"
    Mesh__Name: "mesh-coordinator"
    HTTP_PORTS: "8080"
    Endpoints__Host: "*"
    Endpoints__Http: "8080"
    Endpoints__Grpc: "9090"
    Endpoints__Gossip: "7946"
    Raft__DataFolder: "/data/raft"
