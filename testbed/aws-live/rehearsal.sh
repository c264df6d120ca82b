# shellcheck shell=bash disable=SC2034,SC2154 # it shares its variables with checklist
# Sourced by checklist: aws-sim and four nodes on the loopback address, in a temporary directory.
need aws jq curl shuf unshare
REGION=ap-northeast-1 VIP=10.99.0.10 ZONE=ark-live.internal EIP_TAG=Name=ark-live-web LISTEN=127.0.0.1
FAR_REGION=ap-northeast-3 FAR_VIP=10.99.0.20 PRIVATE_IP=10.1.1.77 STORE="s3://ark-live/vote?region=$REGION"
unset "${!AWS_@}" # nothing may lead to a real account
export AWS_CONFIG_FILE=/dev/null AWS_SHARED_CREDENTIALS_FILE=/dev/null NO_PROXY=127.0.0.1 no_proxy=127.0.0.1
export AWS_ACCESS_KEY_ID=any AWS_SECRET_ACCESS_KEY=any AWS_EC2_METADATA_DISABLED=true AWS_PAGER=
work=$(mktemp -d "${TMPDIR:-/tmp}/ark-checklist-XXXXXX")
base=$((20000 + RANDOM % 10000))
sim=

own() { # own NODE NAME: a setting of that node
  local letter=${1#node-}
  case $2 in
    PORT) case $letter in a) echo $((base + 1)) ;; b) echo $((base + 2)) ;; c) echo $((base + 3)) ;; d) echo $((base + 7)) ;; esac ;;
    PROBE_PORT) case $letter in a) echo $((base + 4)) ;; b) echo $((base + 5)) ;; c) echo $((base + 6)) ;; esac ;;
    EIP_IP) ;; # the primary address; nobody is reached by it here
    *) jq -r ".regions[\"$(region "$1")\"].main.instances[\"$1\"].$2" "$work/sim.json" ;;
  esac
}

subnet() { jq -r ".regions[\"$REGION\"].main.subnets[\"$1\"]" "$work/sim.json"; }

up() {
  "$root/ark" aws-sim --topology "$here/rehearsal.json" --variants DRY_RUN_CHECKS_PERMISSIONS_ONLY > "$work/sim.json" 2> "$work/sim.log" &
  sim=$!
  until [ -s "$work/sim.json" ]; do kill -0 "$sim" || fail "aws-sim did not start: $(cat "$work/sim.log")"; sleep 0.1; done
  AWS_ENDPOINT_URL=$(jq -r .endpoint "$work/sim.json")
  export AWS_ENDPOINT_URL
  TABLES=$(jq -r ".regions[\"$REGION\"].main.routeTables | [.main, .nodes, .clients] | join(\" \")" "$work/sim.json")
  CLIENTS=$(jq -r ".regions[\"$REGION\"].main.subnets.clients" "$work/sim.json")
  NODE_A=$(own node-a instance) NODE_B=$(own node-b instance) NODE_C=$(own node-c instance) NODE_D=$(own node-d instance)
  IP_A=$(own node-a ip) IP_B=$(own node-b ip) IP_C=$(own node-c ip)
  ALLOCATION=$(aws_ ec2 allocate-address --query AllocationId --tag-specifications "ResourceType=elastic-ip,Tags=[{Key=${EIP_TAG%%=*},Value=${EIP_TAG#*=}}]")
  VPC=$(jq -r ".regions[\"$REGION\"].main.vpc" "$work/sim.json")
  ZONE_ID=$(aws_ route53 create-hosted-zone --name "$ZONE" --caller-reference private --vpc "VPCRegion=$REGION,VPCId=$VPC" --query HostedZone.Id)
  aws_ route53 create-hosted-zone --name "$ZONE" --caller-reference public >/dev/null
  balancer "$VPC"
  gateways
  volume
  aws_ s3api create-bucket --bucket ark-live --create-bucket-configuration "LocationConstraint=$REGION" >/dev/null
  head -c 32 /dev/urandom | base64 > "$work/cluster.key"
  chmod 600 "$work/cluster.key"
  local node number=0
  for node in "${nodes[@]}"; do
    number=$((number + 10))
    echo "{ name = $node, address = \"127.0.0.1:$((base + number))\", paths = [\"127.0.0.1:$((base + number + 1))\"] }" >> "$work/nodes"
  done
  for node in "${nodes[@]}"; do
    { echo "ark.cluster { name = checklist, key-file = \"$work/cluster.key\" }"
      echo "ark.node { name = $node, state-dir = \"$work/$node/state\", run-dir = \"$work/$node/run\" }"
      echo "ark.timing.profile = store"
      echo "ark.scripts-dir = \"$work/scripts\""
      echo "ark.plugins-dir = \"$root/build/dist/plugins\""
      echo "ark.nodes = ["; cat "$work/nodes"; echo "]"; } > "$work/$node.conf"
  done
}

# As balancer.tf makes it, but for the ports of the probes: the nodes share an address.
balancer() { # balancer VPC
  local load_balancer node
  GROUP=$(aws_ elbv2 create-target-group --name web --protocol TCP --port 8080 --vpc-id "$1" --health-check-protocol HTTP --health-check-path / \
    --health-check-interval-seconds 5 --health-check-timeout-seconds 4 --healthy-threshold-count 2 --unhealthy-threshold-count 2 \
    --query 'TargetGroups[].TargetGroupArn')
  load_balancer=$(aws_ elbv2 create-load-balancer --name web --type network --scheme internal \
    --subnets "$(subnet node-a)" "$(subnet node-b)" \
    --query 'LoadBalancers[].LoadBalancerArn')
  aws_ elbv2 create-listener --load-balancer-arn "$load_balancer" --protocol TCP --port 80 \
    --default-actions "Type=forward,TargetGroupArn=$GROUP" >/dev/null
  for node in node-a node-b node-c; do
    aws_ elbv2 register-targets --target-group-arn "$GROUP" --targets "Id=$(own "$node" instance),Port=$(own "$node" PROBE_PORT)"
  done
}

# As regions.tf makes them.
gateways() {
  local query='TransitGateways[].[TransitGatewayId,Options.AssociationDefaultRouteTableId,OwnerId]' near far peering node
  read -ra near <<< "$(aws_ ec2 describe-transit-gateways --query "$query")"
  read -ra far <<< "$(REGION=$FAR_REGION aws_ ec2 describe-transit-gateways --query "$query")"
  peering=$(aws_ ec2 create-transit-gateway-peering-attachment --transit-gateway-id "${near[0]}" --peer-region "$FAR_REGION" \
    --peer-transit-gateway-id "${far[0]}" --peer-account-id "${far[2]}" --query TransitGatewayPeeringAttachment.TransitGatewayAttachmentId)
  REGION=$FAR_REGION aws_ ec2 accept-transit-gateway-peering-attachment --transit-gateway-attachment-id "$peering"
  local route=(ec2 create-transit-gateway-route --transit-gateway-attachment-id "$peering" --transit-gateway-route-table-id)
  aws_ "${route[@]}" "${near[1]}" --destination-cidr-block 10.3.0.0/16
  REGION=$FAR_REGION aws_ "${route[@]}" "${far[1]}" --destination-cidr-block 10.1.0.0/16
  for node in "${nodes[@]}"; do
    REGION=$(region "$node") aws_ ec2 create-tags --resources "$(own "$node" eni)" --tags "Key=ark-live:node,Value=$node"
  done
  FAR_TABLE=$(jq -r ".regions[\"$FAR_REGION\"].main.routeTables.main" "$work/sim.json")
  FAR_CLIENTS=$(jq -r ".regions[\"$FAR_REGION\"].main.subnets.far" "$work/sim.json")
} >/dev/null

# aws-sim has no disks. So each node gets its own /sys/block and /dev, in which an empty file always stands for the volume.
volume() {
  VOLUME=$(aws_ ec2 create-volume --availability-zone "${REGION}a" --size 1 --query VolumeId)
  mkdir -p "$work/block/nvme1n1/device" "$work/dev"
  echo "${VOLUME/-/}" > "$work/block/nvme1n1/device/serial"
  touch "$work"/dev/{nvme1n1,null,zero,random,urandom}
  ln -s /proc/self/fd "$work/dev/fd"
}
# shellcheck disable=SC2016 # the inner shell expands it
with_volume=(unshare --map-root-user --mount sh -ec 'for name in null zero random urandom; do mount --bind /dev/$name "$0/dev/$name"; done
  mount --rbind "$0/dev" /dev; mount --bind "$0/block" /sys/block; exec "$@"' "$work")

on() { # on NODE COMMAND...
  AWS_EC2_METADATA_DISABLED=false AWS_EC2_METADATA_SERVICE_ENDPOINT=$(own "$1" imds) ARK_SOCKET=$work/$1/run/admin.sock \
    env -u AWS_ACCESS_KEY_ID -u AWS_SECRET_ACCESS_KEY "${@:2}"
}
at() { on "$1" "$root/ark" "${@:3}"; }
put() { echo "$2" > "$work/cluster.ark"; echo "$work/cluster.ark"; }
start_node() {
  on "$1" ARK_CHECKLIST="$work/$1" setsid "${with_volume[@]}" "$root/ark" agent --config "$work/$1.conf" >> "$work/$1.log" 2>&1 < /dev/null &
  disown
}
# Everything that carries the mark of a directory below ours in its environment: node, kit-host, guard, services.
marked() { grep -lszE "^ARK_CHECKLIST=$1(/|\$)" /proc/[0-9]*/environ 2>/dev/null | sed 's/[^0-9]*\([0-9]*\).*/\1/' || true; }
kill_node() { local each; for each in $(marked "$work/$1"); do kill -KILL "$each" 2>/dev/null || true; done; }

packet() { curl -s "$AWS_ENDPOINT_URL/_sim/packet?region=$1&subnet=$2&to=$3" | jq -r '.instance // "nobody"'; }
# A client in the client subnet, or on the internet: who gets its packet, and answers. A load balancer without a healthy target takes any.
who() {
  local node port
  case $1 in
    route-table) node=$(packet "$REGION" "$CLIENTS" "$VIP" | node_of_instance) ;;
    private-ip) node=$(packet "$REGION" "$CLIENTS" "$PRIVATE_IP" | node_of_instance) ;;
    cross-region) node=$({ packet "$REGION" "$CLIENTS" "$FAR_VIP"; packet "$FAR_REGION" "$FAR_CLIENTS" "$FAR_VIP"; } | node_of_instance) ;;
    nlb) node=$(leads_nlb | tr ' ' '\n' | grep . || printf '%s\n' "${nodes[@]}") && node=$(shuf -n 1 <<< "$node") ;;
    *) node=$("leads_$1") ;;
  esac
  port=$(own "$node" PORT)
  [ -z "$port" ] || curl -s --max-time 1 "http://127.0.0.1:$port/" || true
}

down() {
  local each
  for each in $(marked "$work"); do kill -KILL "$each" 2>/dev/null || true; done
  if [ -n "$sim" ]; then kill "$sim" 2>/dev/null || true; fi
  wait 2>/dev/null || true
  if [ "$failures" = 0 ]; then rm -rf "$work"; else echo "checklist: logs are kept in $work" >&2; fi
}
kept() { echo "checklist: everything runs on; endpoint $AWS_ENDPOINT_URL, files in $work" >&2; }
