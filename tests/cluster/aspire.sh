# shellcheck shell=bash disable=SC2154
# The steps that deploy with Aspire's tools, and their preparation. Each needs a cluster without a mesh, and leaves it so.

game=$work/game
export ASPIRE_CLI_TELEMETRY_OPTOUT=1 DOTNET_CLI_TELEMETRY_OPTOUT=1

# A game from the template, and a shop. The drill has no network, so all that their images need is restored here.
template_game() {
  local hive=(--debug:custom-hive "$work/templates") project
  "$checkout/build" pack
  dotnet new install \
    "$checkout/artifacts/packages/PlanetarySurvival.Templates.$(dotnet msbuild "$checkout/Ops" -getProperty:Version).nupkg" \
    "${hive[@]}"
  dotnet new planetary-game --output "$game" "${hive[@]}"
  dotnet new web --output "$game/Shop" "${hive[@]}"
  cat > "$game/Shop/Program.cs" << 'END'
var app = WebApplication.Create(args);
var mesh = new HttpClient { BaseAddress = new(app.Configuration["MESH_URI"]!) };
mesh.DefaultRequestHeaders.Authorization = new("Bearer", app.Configuration["MESH_APIKEY"]);
app.MapGet("/buy", async () =>
    $"{(await mesh.PutAsJsonAsync("/v1/admin/players/ada/mail/order-1", new { items = new { wool = 1000 } })).StatusCode}");
app.Run();
END
  for project in Server Coordinator Gateway Shop; do
    dotnet restore "$game/$project" --use-current-runtime -p:SelfContained=true -p:PublishReadyToRun=true
  done
  dotnet build "$game"
  echo '<configuration><packageSources><clear /></packageSources></configuration>' > "$game/nuget.config"
}

step_aspire() {
  { await 1200 "the chart is installed" k get secret mesh-secrets && add_stores; } &
  aspire_deploy
  cross_borders
  local before password shop
  before=$(player_id)
  play_template | grep 'ada has .* wool'

  # The second deployment adds the shop, and names the same database by a connection string.
  dotnet add "$game/AppHost" reference "$game/Shop"
  sed -i 's|^// builder|builder|; s|mesh.AddDatabase()|builder.AddConnectionString("world")|' "$game/AppHost/AppHost.cs"
  password=$(k get secret mesh-secrets -o 'jsonpath={.data.database-password}' | base64 -d)
  ConnectionStrings__world=postgresql://mesh:$password@postgres/world aspire_deploy
  [ "$(player_id)" = "$before" ] || fail "The account did not survive."
  shop=$(k get service shop-service -o 'jsonpath={.spec.clusterIP}')
  ip netns exec node-1 curl -fsS "http://$shop:8080/buy" | grep Created
  play_template | grep -E 'ada has 1[0-9]{3} wool'
  cross_borders
  cp "$work/result" "$work/played"
  step_test
  step_uninstall
  result "deployed twice, the account is kept, the shop's grant has arrived; $(cat "$work/played")"
}

aspire_deploy() {
  (cd "$game" && DOTNET_CONTAINER_INSECURE_REGISTRIES=$registry aspire deploy --non-interactive -- \
    --Deploy:Registry="$registry/game" --Deploy:BaseImage="$registry/base:latest" --Deploy:Values="$here/values.yaml" \
    --Deploy:TimeoutMinutes=10)
}

play_template() { SSL_CERT_FILE=$work/pki/ca.crt dotnet "$game/Client/bin/Debug/net11.0/Game.Client.dll" "$gateway"; }

# The bots play through a command, if one is given.
cross_borders() {
  await 180 "the gateway answers" curl -fsS --cacert "$work/pki/ca.crt" "$gateway/ready"
  play_through checkout "${@:-true}"
  judge '.transfers > 0'
}

player_id() {
  curl -fsS --retry 5 --cacert "$work/pki/ca.crt" "$gateway/v1/sessions" --json '{ "name": "bot-1", "password": "bot-1 walks by night" }' |
    jq -e .player
}

# Two runs, each with new secrets and a new tag. aspirate builds images only beside a running Docker, so they are copied instead.
aspirate_output() {
  local tag name
  for tag in first second; do
    mkdir -p "$work/$tag/deploy"
    cp -r "$checkout/deploy/aspirate" "$work/$tag/deploy"
    (cd "$checkout/PlanetarySurvival.AppHost" && aspirate generate --non-interactive --disable-secrets --disable-state \
      --include-dashboard false --image-pull-policy IfNotPresent --container-registry "$registry" --container-image-tag $tag \
      --skip-build --output-path "$work/$tag/PlanetarySurvival.AppHost/aspirate-output")
    cat "$here/aspirate-stand-ins.yaml" >> "$work/$tag/deploy/aspirate/kustomization.yaml"
    for name in game-server gateway mesh-coordinator-{0,1,2}; do copy_image "${name%-[0-9]}" "$name" $tag; done
  done
}

# Copies the checkout's image: NAME NEW-NAME NEW-TAG.
copy_image() {
  local api=http://$local_registry/v2 type=application/vnd.oci.image.manifest.v1+json manifest digest
  manifest=$(curl -fsS -H "Accept: $type" "$api/$1/manifests/checkout")
  for digest in $(jq -r '.config.digest, .layers[].digest' <<< "$manifest"); do
    curl -fsS -X POST "$api/$2/blobs/uploads/?mount=$digest&from=$1"
  done
  curl -fsS -X PUT -H "Content-Type: $type" --data-binary "$manifest" "$api/$2/manifests/$3"
}

step_aspirate() {
  local gateway=http://$balancer before
  kubectl annotate storageclass shared storageclass.kubernetes.io/is-default-class=true
  kubectl create namespace planetary-survival
  sed 's/user: admin }/user: admin, namespace: planetary-survival }/' "$KUBECONFIG" > "$KUBECONFIG-aspirate"
  apply_aspirate first
  k expose deployment gateway --name=gateway-lb --type=LoadBalancer --port=80 --target-port=8080
  k set env deployment/gateway Edge__Host="$balancer"
  k rollout status deployment/gateway --timeout=5m
  cross_borders
  before=$(player_id)
  cross_borders apply_aspirate second
  [ "$(player_id)" = "$before" ] || fail "The account did not survive."
  ! k get configmaps -o yaml | grep -E '__(Secret|Keys)' || fail "A ConfigMap has a secret."
  kubectl delete namespace planetary-survival --timeout=5m
  result "applied twice, the account is kept; during the second: $(cat "$work/result")"
}

apply_aspirate() { KUBECONFIG=$KUBECONFIG-aspirate "$work/$1/deploy/aspirate/apply"; }
