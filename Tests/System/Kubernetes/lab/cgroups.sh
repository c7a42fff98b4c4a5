# shellcheck shell=bash
# The lab's cgroups (version 1). They are created below the caller's, so the caller's limits still apply.

controllers=(blkio cpu cpuacct cpuset devices freezer memory pids systemd)

# cgroup_of CONTROLLER: prints the folder of this process's cgroup.
cgroup_of() {
    awk -F: -v name="$1" '$2 ~ "(^|[,=])" name "(,|$)" { print "/sys/fs/cgroup/" name $3 }' /proc/self/cgroup
}

# enter_cgroup NAME: moves this shell into a child of its cgroups.
enter_cgroup() {
    local controller folder folders=()
    for controller in "${controllers[@]}"; do folders+=("$(cgroup_of "$controller")/$1"); done
    for folder in "${folders[@]}"; do
        mkdir -p "$folder"
        if [ -e "$folder/cpuset.cpus" ]; then
            cat "$folder/../cpuset.cpus" >"$folder/cpuset.cpus"
            cat "$folder/../cpuset.mems" >"$folder/cpuset.mems"
        fi
        echo "$BASHPID" >"$folder/cgroup.procs"
    done
}

# remove_cgroup NAME: removes a child of this shell's cgroups, as soon as its processes have ended.
remove_cgroup() {
    local controller folder
    for controller in "${controllers[@]}"; do
        folder=$(cgroup_of "$controller")/$1
        for _ in {1..100}; do
            if [ ! -d "$folder" ] || find "$folder" -depth -type d -delete 2>/dev/null; then continue 2; fi
            sleep 0.2
        done
        echo "warning: can't remove the cgroup $folder" >&2
    done
}
