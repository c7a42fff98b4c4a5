# For kubectl patch, not kubectl apply.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: redis, namespace: shop}
spec:
  template:
    spec:
      containers:
        - name: redis
          args:
            - "--cluster-enabled"
            - "yes"
            - "--cluster-node-timeout"
            - "5000"
            - "--cluster-replica-no-failover"
            - "no"
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - -c
                  - |
                    role() { redis-cli ROLE | head -n 1; }
                    fail() { echo "preStop: no handover: $1" | tee /dev/termination-log /proc/1/fd/1; exit 1; }
                    hand_over() (
                      role=$(role)
                      [ "$role" != slave ] || exit 0
                      [ "$role" = master ] || fail "ROLE answered: $role"
                      replica=$(redis-cli INFO replication | tr -d '\r' |
                        sed -n 's/^slave[0-9]*:ip=\(.*\),port=\(.*\),state=online.*/-h \1 -p \2/p' | head -n 1)
                      [ -n "$replica" ] || fail 'no replica is in sync'
                      reply=$(timeout 2 redis-cli $replica CLUSTER FAILOVER)
                      [ "$reply" = OK ] || fail "the replica answered: ${reply:-nothing}"
                      for turn in $(seq 100); do [ "$(role)" != slave ] || exit 0; sleep 0.1; done
                      fail 'the replica did not take over'
                    )
                    hand_over
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: redis}
