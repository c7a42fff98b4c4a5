# shellcheck shell=bash
# Measures the downtime that real client libraries see. clients/README.md describes the variables and the results.
: "${tests:?}" "${statefulset:?}"

client_tools=$LAB_TOOLS/../clients
seed=10.96.0.50

in_application() { nsenter --net=/run/netns/application "$@"; }

# start_proxy NAMESPACE: runs kube-proxy in a worker's or the application's network namespace.
# The options keep it from changing host-wide settings.
start_proxy() {
    PATH=$client_tools/bin:$PATH nsenter --net="/run/netns/$1" kube-proxy --kubeconfig "$KUBECONFIG" \
        --hostname-override "${1/application/node1}" --oom-score-adj 0 --conntrack-max-per-core 0 \
        --conntrack-tcp-timeout-established 0 --conntrack-tcp-timeout-close-wait 0 >"$LAB_LOGS/proxy-$1.log" 2>&1 &
}

# The clients get a network namespace of their own, like that of a worker without servers.
connect_application() {
    ip netns add application
    ip link add application type veth peer name eth0 netns application
    ip address add 10.99.200.1/24 dev application
    ip link set application up
    ip -netns application -batch - <<END
link set lo up
link set eth0 up
address add 10.99.200.2/24 dev eth0
route add default via 10.99.200.1
END
    if [ "${CLIENT_NETWORK:-}" = silent ]; then
        in_application "$client_tools/bin/iptables" -A INPUT -p icmp --icmp-type host-unreachable -j DROP
    fi
    start_proxy application
}

create_seed_service() {
    jq -n --arg seed "$seed" '{apiVersion: "v1", kind: "Service", metadata: {name: "cache-clients"},
        spec: {clusterIP: $seed, selector: {app: "cache"}, ports: [{name: "redis", port: 6379}]}}' | kube create -f -
    wait_until "the seed answers" in_application timeout 2 redis-cli -h "$seed" PING
}

has_library() { [ -n "${CLIENT_LIBRARIES:-}" ] && [ -e "$CLIENT_LIBRARIES/$1" ]; }

# Sets the array "libraries", and compiles the Java writers.
prepare_writers() {
    local library
    libraries=(redis-py valkey-py)
    if has_library go-writer; then libraries+=(go-redis); fi
    if has_library node_modules/ioredis; then libraries+=(ioredis); fi
    if has_library node_modules/@redis/client; then libraries+=(node-redis); fi
    for library in jedis lettuce lettuce-6; do
        has_library $library || continue
        libraries+=("$library")
        javac -nowarn -cp "$CLIENT_LIBRARIES/$library/*" -d "/run/lab/classes/$library" \
            "$tests"/clients/{Writer,"$(java_class $library)"}.java
    done
    python3 "$tests/clients/trial.py" keys >keys.txt
    echo "libraries: ${libraries[*]}" >>summary
}

java_class() { if [ "$1" = jedis ]; then echo JedisWriter; else echo LettuceWriter; fi; }

# Deploys six pods on three workers, and follows Rehearse's plan unless CLIENT_MANIFESTS replaces it.
deploy_for_clients() {
    local name
    # The folder may have links to java, javac and node.
    PATH=$PATH${CLIENT_LIBRARIES:+:$CLIENT_LIBRARIES/bin}
    prepare_writers
    add_workers node{1..3}
    connect_application
    start_dns 30
    if [ -n "${CLIENT_MANIFESTS:-}" ]; then
        cp "$CLIENT_MANIFESTS"/*.yaml manifests
        for name in node{1..3}; do start_proxy "$name"; done
    fi
    deploy node1 node2 node3 node2 node3 node1
    if [ -z "${CLIENT_MANIFESTS:-}" ]; then
        ask kubectl rehearse -n shop --runs 4 --accept nfs-stall --accept lose-nfs --skip new-workers --patch fix
        apply_patch 6
        mv fix first-plan
    fi
    create_seed_service
}

# run_writer LIBRARY CLIENT...: replaces the shell with the library's writer.
run_writer() {
    local command
    case $1 in
    redis-py | valkey-py) command=(env PYTHONPATH="$client_tools/python" python3 "$tests/clients/writer.py") ;;
    ioredis | node-redis) command=(env NODE_PATH="$CLIENT_LIBRARIES/node_modules" node "$tests/clients/writer.js") ;;
    go-redis) command=("$CLIENT_LIBRARIES/go-writer") ;;
    *)
        command=(java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx512m
            -cp "/run/lab/classes/$1:$CLIENT_LIBRARIES/$1/*" "$(java_class "$1")")
        ;;
    esac
    REDISCLI_AUTH=${password:?} exec nsenter --net=/run/netns/application "${command[@]}" "$seed" keys.txt "${@:2}"
}

has_connected() { [ "$(grep -c ' connected$' "$1")" = "$2" ]; }

# name_clients LIBRARY:SETTINGS PAUSE COUNT: their phases divide the pause evenly.
name_clients() {
    local index
    for ((index = 0; index < $3; index++)); do echo "$1:$2:$((index * $2 / $3))"; done
}

# list_clients LIBRARY. Waits with default settings depend on chance, so their medians need more clients.
list_clients() {
    case $1 in
    # These ask the servers for the slots in a random order, and wait for each dead one.
    redis-py | go-redis) name_clients "$1:default" 100 5 ;;
    *) name_clients "$1:default" 100 1 ;;
    esac
    name_clients "$1:default" 20000 8
    name_clients "$1:advised" 100 1
    name_clients "$1:advised" 20000 4
}

# Starts new clients of every library.
start_clients() {
    local library names
    writer_pids=()
    for library in "${libraries[@]}"; do
        mapfile -t names < <(list_clients "$library")
        run_writer "$library" "${names[@]}" >"$trial/$library.writes" 2>"$trial/$library.log" &
        writer_pids+=($!)
    done
    for library in "${libraries[@]}"; do
        mapfile -t names < <(list_clients "$library")
        wait_until "the clients of $library are connected" has_connected "$trial/$library.writes" $((3 * ${#names[@]}))
    done
    # In its first minute, go-redis still asks its seed for the slots, unlike that of a long-running application.
    sleep "${CLIENT_WARM_UP:-60}"
}

stop_clients() {
    check "no writer has ended early" kill -0 "${writer_pids[@]}"
    kill -KILL "${writer_pids[@]}"
    wait "${writer_pids[@]}" 2>/dev/null || true
}

is_settled() { statefulset_has '.status.readyReplicas == 6' && is_healthy 6; }

# Every trial starts with the same masters.
restore_masters() {
    local pod
    wait_until "the cluster is healthy before the trial" is_settled
    for pod in ${CLIENT_MASTERS:-0 1 2}; do
        is_master "$pod" || redis "$pod" CLUSTER FAILOVER
        wait_until "$statefulset-$pod is a master" is_master "$pod"
        wait_until "the cluster is healthy" is_healthy 6
    done
}

save_trial_state() {
    kube get nodes,storageclasses,pv,pvc,pods,statefulsets,services,configmaps,pdb,cronjobs -o yaml >"$trial/state.yaml"
    redis 0 CLUSTER NODES >"$trial/nodes.txt"
}

# Writes the plan for a new memory request.
plan_small_change() {
    kube get statefulset "$statefulset" -o json |
        jq 'del(.status) | .metadata |= {name, namespace}' >"$trial/old.yaml"
    jq --arg memory "$((200 + SECONDS / 10))Mi" \
        '.spec.template.spec.containers[0].resources.requests.memory = $memory' "$trial/old.yaml" >"$trial/new.yaml"
    rm -rf fix
    ask rehearse diff "$trial"/{old,new}.yaml --on "$trial/state.yaml" --on "$trial/nodes.txt" --runs 1 --patch fix \
        --set demand.keys=3000 --set environment.kubernetesTimings.imagePull=0s
    cp -r fix "$trial"
}

# signal_server POD SIGNAL
signal_server() {
    local id
    id=$(kube get pod "$statefulset-$1" -o 'jsonpath={.status.containerStatuses[0].containerID}')
    nsenter --target "$(cat "/run/lab/workers/$(worker_of "$1")/pid")" --mount \
        ctr -n k8s.io tasks kill --signal "$2" "${id##*/}"
}

# cause_event EVENT MASTER: returns when the servers have finished their part.
cause_event() {
    local worker
    case $1 in
    drain)
        worker=$(worker_of "$2")
        kubectl drain "$worker" --delete-emptydir-data --timeout 180s
        kubectl uncordon "$worker"
        ;;
    restart)
        kube rollout restart "statefulset/$statefulset"
        kube rollout status "statefulset/$statefulset" --timeout 400s
        ;;
    apply)
        start_apply "${apply_options[@]:?}"
        finish_apply 0
        ;;
    kill)
        signal_server "$2" SIGKILL
        sleep 2
        ;;
    freeze)
        signal_server "$2" SIGSTOP
        wait_until "the replica has taken over" is_master $((($2 + 3) % 6))
        return
        ;;
    *) fail "there is no event \"$1\"" ;;
    esac
    wait_until "the cluster is healthy again" is_settled
}

# note_trial NAME JSON: adds a field to trial.json.
note_trial() {
    jq --arg name "$1" --argjson value "$2" '.[$name] = $value' "$trial/trial.json" >"$trial/next.json"
    mv "$trial"/{next,trial}.json
}

await_recovery() {
    local deadline=$((SECONDS + ${CLIENT_PATIENCE:-180}))
    until python3 "$tests/clients/trial.py" recovered "$trial" || [ $SECONDS -ge "$deadline" ]; do sleep 15; done
}

# run_trial EVENT NUMBER: appends to clients.jsonl.
run_trial() {
    local master
    trial=trials/$1-$2
    mkdir -p "$trial"
    restore_masters
    master=$(first_master)
    save_trial_state
    if [ "$1" = apply ]; then plan_small_change; fi
    start_clients
    redis "$master" CLIENT LIST >"$trial/client-list.txt"
    jq -n --arg event "$1" --argjson trial "$2" --arg pod "$statefulset-$master" --arg worker "$(worker_of "$master")" \
        '{$event, $trial, $pod, $worker}' >"$trial/trial.json"

    begin_fault "$1, trial $2"
    note_trial start "$(milliseconds)"
    cause_event "$1" "$master"
    note_trial eventEnd "$(milliseconds)"
    await_recovery
    note_trial end "$(milliseconds)"
    stop_clients
    note_trial serverDowntimeSeconds \
        "$(python3 "$tests/library/writer.py" downtime writes.log "${fault_time:?}" "$EPOCHREALTIME")"
    if [ "$1" = freeze ]; then signal_server "$master" SIGCONT; fi
    python3 "$tests/clients/trial.py" results "$trial" >>clients.jsonl
}

# With the advised settings, a client may wait 5 s in a planned event, and 10 s longer than a failure lasts.
expect_advice_holds() {
    local slow
    slow=$(jq -r 'select(.settings == "advised")
        | (if .event == "kill" or .event == "freeze" then .eventSeconds + 10 else 5 end) as $limit
        | select(.longestSeconds > $limit or .stuckClients > 0)
        | "\(.kind) \(.library): \(.longestSeconds) s in \(.event) \(.trial);"' clients.jsonl)
    check "no client with the advised settings is slow or stuck${slow:+ (found ${slow//$'\n'/ })}" [ -z "$slow" ]
}

# measure_clients EVENT...: CLIENT_EVENTS replaces the events.
measure_clients() {
    local number event
    for ((number = 1; number <= ${CLIENT_TRIALS:-1}; number++)); do
        for event in ${CLIENT_EVENTS:-$*}; do run_trial "$event" "$number"; done
    done
    python3 "$tests/clients/trial.py" table clients.jsonl | tee -a summary
    expect_advice_holds
}
