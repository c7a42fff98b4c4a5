#!/bin/sh
# rehearse-failback v2
# Spreads the masters of a Redis or Valkey cluster over workers and zones with CLUSTER FAILOVER.
# If all servers of a shard share a worker or zone, it can first exchange a replica with another shard.
# Exits with 0 if it is done or has to wait, and with 1 if a person is needed.
#   FAILBACK_PLACES         file with one "ADDRESS WORKER ZONE" line per server; ZONE is "-" if there is none
#   FAILBACK_PORT           port for addresses without one (6379)
#   FAILBACK_CLI_OPTIONS    extra redis-cli options, such as "--tls --cacert /tls/ca.crt" or "--user failback"
#   FAILBACK_QUIET_SECONDS  how long the cluster must have been unchanged (1800; at least 4 node timeouts)
#   FAILBACK_DRY_RUN        "true" (or the argument --dry-run) prints the plan and changes nothing
#   FAILBACK_REASSIGN       "true" allows those exchanges, which cost two full resyncs each
#   FAILBACK_MAX_WAIT_SECONDS  a run fails if the runs have had to wait for this long (86400)
#   FAILBACK_STATE          file that keeps the start of that wait (FAILBACK_PLACES with the suffix .state)
#   REDISCLI_AUTH           the password
# Minimal ACL: +info +client|list +cluster|info +cluster|nodes +cluster|failover
# To reassign: +cluster|replicate +config|get +config|set
set -fu
fail() { echo "error: $*" >&2; exit 1; }
postpone() {
  [ -z "${unwritable:-}" ] || fail "$*; and the wait cannot be timed, because $state_file is not writable"
  waited=$(($(date +%s) - since))
  [ "$waited" -lt "$max_wait" ] || fail "no run has been able to act for $waited s: $*"
  echo "waiting: $*"
  exit 0
}
remember() { [ "$dry_run" = true ] || echo "$1" >"$state_file" || unwritable=yes; } 2>/dev/null

quiet=${FAILBACK_QUIET_SECONDS:-1800} dry_run=${FAILBACK_DRY_RUN:-false} options=${FAILBACK_CLI_OPTIONS:-}
case $quiet in *[!0-9]*) fail "FAILBACK_QUIET_SECONDS must be a whole number" ;; esac
max_wait=${FAILBACK_MAX_WAIT_SECONDS:-86400} state_file=${FAILBACK_STATE:-${FAILBACK_PLACES:-}.state}
case $max_wait in *[!0-9]*) fail "FAILBACK_MAX_WAIT_SECONDS must be a whole number" ;; esac
case $dry_run in true | false) ;; *) fail "FAILBACK_DRY_RUN must be true or false" ;; esac
reassign=${FAILBACK_REASSIGN:-false} started=$(date +%s)
case $reassign in true | false) ;; *) fail "FAILBACK_REASSIGN must be true or false" ;; esac
case $* in --dry-run) dry_run=true ;; ?*) fail "the only argument is --dry-run" ;; esac
case $0 in --dry-run) dry_run=true ;; esac # as in: sh -c SCRIPT --dry-run
case " $options " in *" -a "* | *" --pass "*) fail "put the password in REDISCLI_AUTH" ;; esac
if [ -n "${REDISCLI_AUTH:-}" ]; then export VALKEYCLI_AUTH="$REDISCLI_AUTH"; else unset REDISCLI_AUTH; fi
cli=$(command -v redis-cli || command -v valkey-cli) || fail "neither redis-cli nor valkey-cli is installed"

places=$(tr -d '\r' <"${FAILBACK_PLACES:-}") || fail "cannot read the file that FAILBACK_PLACES names"
since=$({ echo "$places"; cat "$state_file"; } 2>/dev/null | sed -n 's/.*waiting-since=\([1-9][0-9]*\).*/\1/p' | head -n 1)
remember "waiting-since=${since:=$(date +%s)}"
reason=$(echo "$places" | sed -n 's/^# wait: //p' | head -n 1) # places.sh writes this during maintenance
places=$(echo "$places" | awk 'NF && $1 !~ /^#/ { print $1, $2, $3; if (NF != 3) exit 1 }') ||
  fail "each line of $FAILBACK_PLACES must be: ADDRESS WORKER ZONE"
[ -n "$places$reason" ] || fail "$FAILBACK_PLACES lists no servers"

# ask ADDRESS COMMAND...: prints the replies and any errors. An IPv6 address needs a port or brackets.
ask() {
  host=${1%@*} port=${FAILBACK_PORT:-6379}
  case $host in *\]) ;; *:*) port=${host##*:} host=${host%:*} ;; esac
  host=${host#\[}
  shift
  # shellcheck disable=SC2086 # The options are several words.
  printf '%s\n' "$@" | timeout 5 "$cli" $options -h "${host%\]}" -p "$port" 2>&1 | tr -d '\r'
} 2>/dev/null

# Until its full resync ends, a reassigned replica has the keys of its old shard, so it must not win an election.
# Its slave-priority, which a cluster does not use, is raised by this mark. A later run can then end the ban.
mark=1000000000
ban() {
  priority=$(ask "$1" 'INFO replication' | sed -n 's/^slave_priority://p')
  [ "$(ask "$1" "CONFIG SET slave-priority $((${priority:-100} % mark + mark))")" = OK ] &&
    [ "$(ask "$1" 'CONFIG SET cluster-slave-no-failover yes')" = OK ]
}
# end_bans ADDRESS...: lets the banned replicas that are in sync take part in elections again.
end_bans() {
  for server; do
    info=$(ask "$server" 'INFO replication')
    priority=$(echo "$info" | sed -n 's/^slave_priority://p')
    case $info in *master_link_status:up*) [ "${priority:-0}" -ge $mark ] || continue ;; *) continue ;; esac
    [ "$(ask "$server" 'CONFIG SET cluster-slave-no-failover no')" = OK ] || fail "CONFIG SET failed on $server"
    ask "$server" "CONFIG SET slave-priority $((priority - mark))" >/dev/null
  done
}

# survey QUIET_SECONDS: prints "error: REASON", "waiting: REASON", or "healthy ROLES" followed by the plan.
# ROLES has one letter per server. Each step of the plan is "REPLICA MASTER ROLES_AFTERWARDS DESCRIPTION".
# An exchange is planned alone, as "exchange REPLICA NEW_MASTER_ID OTHER_REPLICA NEW_MASTER_ID REPLICAS_THAT_STAY".
survey() {
  survey_end=$(($(date +%s) + 120)) # Each silent server costs 5 s.
  echo "$places" | while read -r place; do
    echo "@server $place"
    [ "$(date +%s)" -gt "$survey_end" ] || ask "${place%% *}" 'CLUSTER NODES' 'CLUSTER INFO' INFO 'CLIENT LIST TYPE master'
  done | awk -v quiet="$1" -v reassign="$reassign" '
    function stop(text) { print text; exit }
    function wait(text) { stop("waiting: " text) }
    function note(text) { if (!problem) problem = address[n] " " text }
    function roles(  s, text) { for (s = 1; s <= n; s++) text = text (parent[s] ? "r" : "M"); return text }

    # The cost is a string of four fixed-width numbers, so "<" compares them in order.
    function cost(  key, workerExcess, zoneExcess, zoneSquares, workerSquares) {
      for (key in onWorker) {
        if (onWorker[key] > limit) workerExcess += onWorker[key] - limit
        workerSquares += onWorker[key] * onWorker[key]
      }
      for (key in inZone) {
        if (inZone[key] > limit) zoneExcess += inZone[key] - limit
        zoneSquares += inZone[key] * inZone[key]
      }
      return sprintf("cost %09d %09d %09d %09d", workerExcess, zoneExcess, zoneSquares, workerSquares)
    }
    function count(s, change) { onWorker[worker[s]] += change; if (zone[s] != "-") inZone[zone[s]] += change }
    function move(from, to) { count(from, -1); count(to, 1) }
    function eligible(s) { return parent[s] && hasSlots[parent[s]] && flags[s] !~ /nofailover/ }
    function costAfter(a, b,  result) {
      move(parent[a], a); if (b) move(parent[b], b)
      result = cost()
      move(a, parent[a]); if (b) move(b, parent[b])
      return result
    }
    function consider(a, b,  result) {
      result = costAfter(a, b)
      if (result < best) { best = result; first = a; second = b }
    }
    function promote(new,  old, s) {
      old = parent[new]; move(old, new); hasSlots[new] = 1
      for (s = 1; s <= n; s++) if (s == old || parent[s] == old) parent[s] = new
      parent[new] = 0
      print address[new], address[old], roles(), address[new], "on", worker[new], "replaces master", address[old], "on", worker[old]
    }

    function replicas(m,  s, found) { for (s = 1; s <= n; s++) found += parent[s] == m; return found }
    # 1 if the shard of master m is on one worker, plus 1 if it is in one zone.
    function confined(m,  s, oneWorker, oneZone) {
      oneWorker = 1; oneZone = zone[m] != "-"
      for (s = 1; s <= n; s++) if (parent[s] == m) {
        if (worker[s] != worker[m]) oneWorker = 0
        if (zone[s] != zone[m]) oneZone = 0
      }
      return oneWorker + oneZone
    }
    function exchange(a, b,  p, q, before) {
      p = parent[a]; q = parent[b]; before = confined(p) + confined(q)
      parent[a] = q; parent[b] = p
      if (confined(p) + confined(q) < before)
        stop("exchange " address[a] " " id[q] " " address[b] " " id[p] " " (replicas(replicas(p) < replicas(q) ? p : q) - 1))
      parent[a] = p; parent[b] = q
    }

    $1 == "@server" { address[++n] = $2; worker[n] = $3; zone[n] = $4; next }
    /^(NOAUTH|WRONGPASS|NOPERM|ERR|DENIED|AUTH failed|Unrecognized)|^(Could not|Error).*(SSL|TLS|certificate)/ {
      if (!error) error = address[n] ": " $0
    }
    NF && !(n in firstLine) { firstLine[n] = $0 }
    length($1) == 40 && $1 !~ /[^0-9a-f]/ && NF >= 8 { # a line of CLUSTER NODES
      known[n]++; announced[$1] = $2; view[n, $1] = "of " $4
      for (i = 9; i <= NF; i++) view[n, $1] = view[n, $1] " " $i
      if ($3 ~ /myself/) { id[n] = $1; flags[n] = $3; masterId[n] = $4; hasSlots[n] = NF > 8 }
      if (("," $3 ",") ~ /,(fail|fail[?]|handshake|noaddr),/) { note("flags " $2 " as " $3); flagged[$1] = $3 }
      if ($8 != "connected") note("has no link to " $2)
      if (index(view[n, $1], "[")) note("has an open slot migration")
      next
    }
    /^(cluster_slot_migration_active_tasks|mem_cluster_slot_(import|export)):[1-9]/ { note("has an open slot migration") }
    /^id=/ && match($0, / age=[0-9]+/) { linkAge[n] = substr($0, RSTART + 5, RLENGTH - 5) + 0 }
    /^(cluster_state|uptime_in_seconds|master_link_status):/ { split($0, pair, ":"); info[n, pair[1]] = pair[2] }

    END {
      if (error) stop("error: " error)
      for (s = n; s >= 1; s--) if (id[s] != "" && info[s, "uptime_in_seconds"] != "") answers++; else silent = s
      if (silent) why = address[silent] " does not answer (" (silent in firstLine ? firstLine[silent] : "timeout") ")"
      if (!answers) stop("error: no server answers; check the port, TLS options and network policies: " why)
      if (silent) wait(why)
      for (s = 1; s <= n; s++) {
        if (id[s] in server) stop("error: " address[server[id[s]]] " and " address[s] " are the same server")
        server[id[s]] = s
      }
      for (node in flagged) # It would make every later run wait too.
        if (!(node in server) && flagged[node] !~ /handshake/) stop("error: node " node " is gone; remove it with CLUSTER FORGET")
      if (problem) wait(problem)
      for (node in announced) if (!(node in server)) stop("error: node " announced[node] " is not in the places file")
      for (s = 1; s <= n; s++) {
        if (info[s, "cluster_state"] != "ok") wait("cluster_state is not ok on " address[s])
        if (known[s] != n) wait(address[s] " knows " known[s] " of " n " servers")
        for (t = 1; t <= n; t++)
          if (view[s, id[t]] != view[t, id[t]]) wait(address[s] " disagrees about the role or slots of " address[t])
        age = info[s, "uptime_in_seconds"] + 0
        if (flags[s] !~ /master/) {
          parent[s] = server[masterId[s]]
          if (flags[parent[s]] !~ /master/ || info[s, "master_link_status"] != "up") wait("replica " address[s] " is not in sync")
          if (linkAge[s] < age) age = linkAge[s] + 0
        } else if (hasSlots[s]) { masters++; count(s, 1) }
        if (s == 1 || age < youngest) { youngest = age; changed = address[s] }
      }
      if (youngest < quiet + 0) wait(changed " started or connected to its master " youngest " s ago; the quiet time is " quiet " s")

      print "healthy", roles()
      if (reassign == "true")
        for (a = 1; a <= n; a++) for (b = a + 1; b <= n; b++)
          if (eligible(a) && eligible(b) && parent[a] != parent[b]) exchange(a, b)
      limit = int((masters - 1) / 2) # The cluster survives the loss of this many masters.
      while (1) { # Ties go to the server that comes first in the places file.
        best = cost(); first = second = 0
        for (a = 1; a <= n; a++) if (eligible(a)) consider(a, 0)
        if (!first)
          for (a = 1; a <= n; a++) for (b = a + 1; b <= n; b++)
            if (eligible(a) && eligible(b) && parent[a] != parent[b]) consider(a, b)
        if (!first) exit
        if (second && costAfter(second, 0) < costAfter(first, 0)) { a = first; first = second; second = a }
        promote(first); if (second) promote(second)
      }
    }'
}

# require_close REPLICA MASTER: ends the run unless the replica is at most 1 MiB behind.
offset() { ask "$1" 'INFO replication' | sed -n 's/^master_repl_offset://p'; }
require_close() {
  master_offset=$(offset "$2") replica_offset=$(offset "$1")
  if [ -z "$master_offset" ] || [ -z "$replica_offset" ]; then postpone "$1 or $2 does not answer"; fi
  lag=$((master_offset - replica_offset))
  [ "$lag" -le 1048576 ] || postpone "replica $1 is $lag bytes behind its master"
}

# exchange REPLICA NEW_MASTER_ID OTHER_REPLICA NEW_MASTER_ID REPLICAS_THAT_STAY
# Both move at once, because a master without a replica would attract one by replica migration.
exchange() {
  if [ "$dry_run" = true ]; then echo "dry run: exchange the masters of $1 and $3"; exit 0; fi
  needed=$(ask "$1" 'CONFIG GET min-slaves-to-write' | sed -n 2p)
  if [ "${needed:-0}" -gt "$5" ]; then
    echo "warning: $1 and $3 should exchange masters, but min-replicas-to-write would stop writes" >&2
    return 1
  fi
  if [ -z "$needed" ] || ! ban "$1" || ! ban "$3"; then
    end_bans "$1" "$3"
    echo "warning: $1 and $3 should exchange masters, but CONFIG has failed" >&2
    return 1
  fi
  echo "exchange: $1 and $3 get each other's master"
  reply=$(ask "$1" "CLUSTER REPLICATE $2")
  [ "$reply" != OK ] || reply=$(ask "$3" "CLUSTER REPLICATE $4")
  if [ "$reply" != OK ]; then
    ask "$1" "CLUSTER REPLICATE $4" >/dev/null
    # A command that has timed out may still have run.
    [ -n "$reply" ] || ask "$3" "CLUSTER REPLICATE $2" >/dev/null
    end_bans "$1" "$3"
    fail "CLUSTER REPLICATE on $1 or $3: ${reply:-timeout}"
  fi
  while state=$(survey 0); end_bans "$1" "$3"; [ "${state#healthy}" = "$state" ]; do
    [ "$(date +%s)" -le $((started + 360)) ] || postpone "the resyncs of $1 and $3 go on: ${state#*: }"
    sleep 1
  done
  remember ok
  echo "done: $1 and $3 are in sync"
}

# shellcheck disable=SC2046 # One word for each server.
[ "$dry_run" = true ] || end_bans $(echo "$places" | cut -d ' ' -f 1)
[ -z "$reason" ] || postpone "$reason"
report=$(survey "$quiet")
while pair=$(echo "$report" | sed -n 's/^exchange //p'); [ -n "$pair" ]; do
  # shellcheck disable=SC2086 # Five words.
  exchange $pair || reassign=false
  report=$(survey 0)
done
case $report in
  healthy*) plan=$(echo "$report" | sed 1d) ;;
  waiting:*) postpone "${report#waiting: }" ;;
  *) fail "${report#error: }" ;;
esac
[ -n "$plan" ] || { remember ok; echo "nothing to do: no failover would spread the masters better"; exit 0; }

# Check the whole plan first, because half of a pair of promotions can be worse than none.
reason=$(echo "$plan" | while read -r replica master _; do require_close "$replica" "$master"; done) || exit 1
[ -z "$reason" ] || postpone "${reason#waiting: }"

echo "$plan" | while read -r replica master roles description; do
  if [ "$dry_run" = true ]; then echo "dry run: $description"; continue; fi
  require_close "$replica" "$master"
  echo "failover: $description"
  reply=$(ask "$replica" 'CLUSTER FAILOVER')
  [ "$reply" = OK ] || fail "CLUSTER FAILOVER on $replica: ${reply:-timeout}"
  # Continue only if the whole cluster is healthy and has exactly the planned roles.
  deadline=$(($(date +%s) + 60)) state=
  until [ "$state" = "healthy $roles" ]; do
    case $state in healthy*) state="the roles are not as planned" ;; esac
    [ "$(date +%s)" -le "$deadline" ] || fail "the failover to $replica did not complete: ${state#*: }"
    sleep 1
    state=$(survey 0 | sed -n 1p)
  done
  remember ok
  echo "done: $replica is a master and $master is in sync"
done
