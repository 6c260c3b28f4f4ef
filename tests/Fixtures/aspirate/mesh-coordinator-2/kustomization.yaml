resources:
- deployment.yaml
- service.yaml

generatorOptions:
  disableNameSuffixHash: true

configMapGenerator:
- name: mesh-coordinator-2-env
  literals:
    - OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY=in_memory
    - ASPNETCORE_FORWARDEDHEADERS_ENABLED=true
    - Mesh__Name=mesh-coordinator-2
    - HTTP_PORTS=8080
    - Endpoints__Host=*
    - Endpoints__Http=8080
    - Endpoints__Grpc=9090
    - Endpoints__Gossip=7946
    - Raft__DataFolder=/data/raft
    - Raft__Self=mesh-coordinator-2:7946
    - Mesh__Coordinators__0=https://mesh-coordinator-0:9090
    - Mesh__Coordinators__1=https://mesh-coordinator-1:9090
    - Mesh__Coordinators__2=https://mesh-coordinator-2:9090
    - Gossip__Seeds__0=mesh-coordinator-0:7946
    - Gossip__Seeds__1=mesh-coordinator-1:7946
    - Gossip__Seeds__2=mesh-coordinator-2:7946
    - Raft__Members__0=mesh-coordinator-0:7946
    - Raft__Members__1=mesh-coordinator-1:7946
    - Raft__Members__2=mesh-coordinator-2:7946
    - ConnectionStrings__world=Host=cockroachdb;Port=26257;Database=world;Username=root;SSL Mode=Disable
    - Mesh__Secret=JXBq6S1qG90uFaE3conZQ!lRZZYx3!nX95ab!YQZqJWuJwTH
    - ASPNETCORE_URLS=http://+:8080;

