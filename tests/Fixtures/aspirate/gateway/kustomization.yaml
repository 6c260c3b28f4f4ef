resources:
- deployment.yaml
- service.yaml

generatorOptions:
  disableNameSuffixHash: true

configMapGenerator:
- name: gateway-env
  literals:
    - OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY=in_memory
    - ASPNETCORE_FORWARDEDHEADERS_ENABLED=true
    - Mesh__Name=gateway
    - HTTP_PORTS=8080
    - Endpoints__Host=*
    - Endpoints__Http=8080
    - Endpoints__Https=8443
    - Endpoints__Edge=7777
    - Endpoints__LiteNetLibOffset=3
    - Edge__Always=true
    - ConnectionStrings__world=Host=cockroachdb;Port=26257;Database=world;Username=root;SSL Mode=Disable
    - ConnectionStrings__cache=redis:6379
    - Mesh__Coordinators__0=https://mesh-coordinator-0:9090
    - Mesh__Coordinators__1=https://mesh-coordinator-1:9090
    - Mesh__Coordinators__2=https://mesh-coordinator-2:9090
    - Mesh__CoordinatorHttp__0=http://mesh-coordinator-0:8080
    - Mesh__CoordinatorHttp__1=http://mesh-coordinator-1:8080
    - Mesh__CoordinatorHttp__2=http://mesh-coordinator-2:8080
    - Mesh__Secret=JXBq6S1qG90uFaE3conZQ!lRZZYx3!nX95ab!YQZqJWuJwTH
    - Tickets__Secret=4q2ueN8T1t0l916rh55sAfWvJrp8FFgtk94sreI!rragi7qB
    - Accounts__Keys=cYA5dI6KITF4gfyeW7oaiTDkGt7Hw5foFTpARYtOItQyrBII
    - Monitoring__Prometheus=http://prometheus:9090
    - Monitoring__AlertManager=http://alertmanager:9093
    - Monitoring__Grafana=http://grafana:3000
    - ASPNETCORE_URLS=http://+:8080;

