resources:
- deployment.yaml
- service.yaml

generatorOptions:
  disableNameSuffixHash: true

configMapGenerator:
- name: game-server-env
  literals:
    - OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY=in_memory
    - ASPNETCORE_FORWARDEDHEADERS_ENABLED=true
    - Mesh__Name=game-server
    - HTTP_PORTS=8080
    - Endpoints__Host=*
    - Endpoints__Game=7777
    - Endpoints__LiteNetLibOffset=3
    - Endpoints__Query=7778
    - Endpoints__Gossip=7946
    - Endpoints__Http=8080
    - Endpoints__Telemetry=8081
    - Endpoints__Grpc=9090
    - Journal__Folder=/data/journal
    - ConnectionStrings__world=Host=cockroachdb;Port=26257;Database=world;Username=root;SSL Mode=Disable
    - ConnectionStrings__cache=redis:6379
    - Mesh__Coordinators__0=https://mesh-coordinator-0:9090
    - Mesh__Coordinators__1=https://mesh-coordinator-1:9090
    - Mesh__Coordinators__2=https://mesh-coordinator-2:9090
    - Gossip__Seeds__0=mesh-coordinator-0:7946
    - Gossip__Seeds__1=mesh-coordinator-1:7946
    - Gossip__Seeds__2=mesh-coordinator-2:7946
    - Mesh__Secret=JXBq6S1qG90uFaE3conZQ!lRZZYx3!nX95ab!YQZqJWuJwTH
    - Tickets__Secret=4q2ueN8T1t0l916rh55sAfWvJrp8FFgtk94sreI!rragi7qB
    - ASPNETCORE_URLS=http://+:8080;

