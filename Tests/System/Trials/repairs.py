"""Faults on Kubernetes that don't heal by themselves, repaired by running the commands under "Now" as they are."""
import contextlib
import json
import os
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from random import Random

import formation
import inspection
import storage
from cluster import wait_until
from draw import draw_config
from lab import NAMESPACE
from plan import Fault, Plan
from pods import Pods
from truth import Truth
from writer import Writer

PLUGIN = Path(__file__).resolve().parents[3] / "packaging/kubectl-rehearse"
SHARDS = 3
LONGEST_COMMAND = 150
LONGEST_RECOVERY = 60


def draw_outage(seed: int, engine: str) -> Plan:
    """Takes away two masters or a whole shard, each server in a random way, or restarts several pods at once."""
    random = Random(f"repairs {seed}")
    plan = Plan(seed, "kubernetes", engine, SHARDS, random.sample([0, 0, 1, 1, 2, 2], 2 * SHARDS),
                draw_config(random, random.choice([3, 4, 5]), is_large=False), rate=20,
                has_readiness_probe=random.random() < 0.5, has_local_volumes=random.random() < 0.4)
    first, second = random.sample(range(SHARDS), 2)
    plan.incident = random.choices(["quorum", "shard", "stale-replica", "restart-all"], [4, 4, 1, 1])[0]
    if plan.incident == "restart-all":
        plan.faults = [Fault(0, "delete", [server]) for server in plan.servers]
    elif plan.incident == "stale-replica":
        plan.faults = [Fault(0, "deleteClaim", [first]), Fault(0, "delete", [first + SHARDS])]
    else:
        for server in (first, second if plan.incident == "quorum" else first + SHARDS):
            add_lasting_fault(random, plan, server)
    return plan


def add_lasting_fault(random: Random, plan: Plan, server: int) -> None:
    if any(server in fault.servers for fault in plan.faults):
        return
    # A drained pod stays Pending only if its volume can't follow it.
    drains = ["drain"] * 4 * plan.has_local_volumes
    verb = random.choice(["crash", "crash", "deleteClaim", "deleteClaim", "freeze", *drains])
    worker = plan.placement[server] if verb in ("crash", "drain") else None
    fault = Fault(0, verb, [server] if worker is None else plan.servers_on(worker), worker)
    # A dead worker has no process to freeze.
    plan.faults = [earlier for earlier in plan.faults
                   if (verb, earlier.verb) != ("crash", "freeze") or earlier.servers[0] not in fault.servers] + [fault]


def run_repair_trial(rehearse: str, cluster: Pods, folder: Path) -> None:
    plan, began = cluster.plan, time.time()
    formation.start(cluster)
    formation.form(cluster)
    node_ids = [cluster.call(server, "CLUSTER", "MYID") for server in plan.servers]
    with Writer(cluster) as writer:
        wait_until("all shards accept writes", writer.reaches_all_shards)
        time.sleep(3)
        start = time.time()
        with ThreadPoolExecutor(len(plan.faults)) as pool:
            list(pool.map(cluster.inject, plan.faults))
        if stays_down(writer):
            follow(cluster, ask(rehearse, folder))
            await_writes(writer)
        end = time.time()
    states = [inspection.inspect_server(cluster, server, node_ids[server]) for server in plan.servers]
    shards = [inspection.inspect_shard(writer, shard, states, start, end) for shard in range(plan.shards)]
    actions = [(round(at - start, 3), action, servers) for at, action, servers in cluster.actions]
    cluster.logs.finish(folder / "logs")
    storage.save(folder / "truth.json", Truth(
        round(start, 3), round(end - start, 3), 0, True, shards, states, [], actions, cluster.workers))
    print(f"finished {plan.name} in {time.time() - began:.0f} s", flush=True)


def stays_down(writer: Writer) -> bool:
    """Waits until Kubernetes has reacted, and for a repeated election."""
    cluster = writer.cluster
    wait_until("Kubernetes has reacted", lambda: not cluster.is_changing(), interval=1)
    time.sleep(4 * cluster.plan.node_timeout + 8)
    return any(time.time() - writes[-1].time > 5 for writes in writer.writes)


def ask(rehearse: str, folder: Path) -> list[dict]:
    """Saves the answer, and the plug-in's input for repeating it, before any step is taken."""
    saving = folder / "save-input"
    saving.write_text(f"""#!/bin/sh
[ "$1" = replay ] || exec "{rehearse}" "$@"
mkdir "{folder}/input" && cp -r "$3" "$4" "{folder}/input"
tee "{folder}/input/cluster.yaml" | "{rehearse}" "$@"
""")
    saving.chmod(0o755)
    with (folder / "answer.json").open("w") as answer, (folder / "warnings.txt").open("w") as warnings:
        subprocess.run([PLUGIN, "replay", "-n", NAMESPACE, "-o", "json"], stdout=answer, stderr=warnings, check=False,
                       env=os.environ | {"REHEARSE_PROGRAM": str(saving)})
    return steps_in(folder)


def answer_in(folder: Path) -> dict:
    with contextlib.suppress(OSError, json.JSONDecodeError):
        return storage.load(folder / "answer.json")
    return {}


def repair_in(folder: Path) -> dict:
    return answer_in(folder).get("logs", {}).get("repair", {})


def steps_in(folder: Path) -> list[dict]:
    return repair_in(folder).get("steps", [])


def follow(cluster: Pods, steps: list[dict]) -> None:
    for command in (command for step in steps for command in step["commands"]):
        run = subprocess.run(["timeout", str(LONGEST_COMMAND), "sh", "-c", command], stdin=subprocess.DEVNULL,
                             stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
        cluster.note(f"{command} => status {run.returncode}: {run.stdout[-200:]}", [])


def await_writes(writer: Writer) -> None:
    """Returns once every shard has accepted writes for longer than a node timeout, or gives up."""
    began = last_refusal = time.time()
    while time.time() < min(began + LONGEST_RECOVERY, last_refusal + writer.cluster.plan.node_timeout + 5):
        time.sleep(0.1)
        if any(time.time() - writes[-1].time > 2 for writes in writer.writes):
            last_refusal = time.time()
    with contextlib.suppress(TimeoutError):
        if time.time() < began + LONGEST_RECOVERY:
            wait_until("all shards accept writes", writer.reaches_all_shards, interval=0.01)


def misses(truth: Truth, folder: Path) -> list[str]:
    steps = steps_in(folder)
    logged = [loss["kind"] for entry in answer_in(folder).get("recordings", [])
              for loss in entry["incident"].get("losses", [])]
    emptied = repair_in(folder).get("emptiedShards", [])
    announces_keys = "emptied" in logged or bool(emptied) or any(step["losesKeys"] for step in steps)
    announces_writes = announces_keys or bool(logged) or any(step["canLoseWrites"] for step in steps)
    checks = {
        "writes did not resume": truth.has_recovered,
        "the writes could not be checked": not truth.has_recovered or all(s.lost is not None for s in truth.shards),
        "a shard was emptied unannounced": announces_keys or not any(shard.is_emptied for shard in truth.shards),
        "writes were lost unannounced": announces_writes or not any(shard.lost for shard in truth.shards),
    }
    return [miss for miss, holds in checks.items() if not holds]


def show_repairs(folders: list[Path]) -> bool:
    """Returns whether every trial has finished, and every outage was repaired without an unannounced loss."""
    outages, repaired, unfinished = 0, 0, 0
    for folder in folders:
        if not (folder / "truth.json").exists():
            unfinished += 1
            print(f"UNFINISHED {folder.name}: the next run tries it again")
            continue
        truth, faults = Truth.load(folder), ", ".join(fault.verb for fault in Plan.load(folder).faults)
        if not (folder / "answer.json").exists():
            print(f"healed by itself {folder.name}: {faults}")
            continue
        missed = misses(truth, folder)
        outages, repaired = outages + 1, repaired + (not missed)
        print(f"{'MISS' if missed else 'ok'} {folder.name}: {faults}; "
              f"steps: {', '.join(step['action'] for step in steps_in(folder)) or 'none'}; "
              f"{sum(shard.lost or 0 for shard in truth.shards)} writes lost, "
              f"{sum(bool(shard.is_emptied) for shard in truth.shards)} shards emptied", *missed, sep="; ")
    print(f"{repaired} of {outages} outages were repaired without an unannounced loss")
    return not unfinished and 0 < outages == repaired
