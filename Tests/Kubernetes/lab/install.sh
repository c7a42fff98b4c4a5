#!/bin/bash
# Usage: install.sh FOLDER
# Downloads Kubernetes, Helm and Redis into FOLDER and builds the container images. Nothing is installed system-wide.
set -euo pipefail
tools=$1
packages=(
    kubernetes-server=1.34.3 kubernetes-node=1.34.3 kubernetes-client=1.34.3 kubernetes-helm=4.2
    etcd runc cni-plugins redis-server=8.8
)

# copy_programs ROOT PROGRAM...: copies programs into an image, with the shared libraries that they load.
copy_programs() {
    local root=$1 library
    shift
    mkdir -p "$root"/{usr/bin,usr/lib,etc,tmp}
    ln -sfn usr/bin "$root/bin"
    cp --dereference "$@" "$root/usr/bin/"
    ldd "$@" | awk '/^\t/ { for (i = 1; i <= NF; i++) if ($i ~ /^\//) print $i }' | sort -u | while read -r library; do
        case $library in
        "$tools"/*) cp --dereference "$library" "$root/usr/lib/" ;;
        *) cp --dereference --parents "$library" "$root" ;;
        esac
    done
}

# pack_image ROOT TAG [COMMAND]: writes ROOT.tar in the format of "docker save". COMMAND is a JSON array.
pack_image() {
    local root=$1 digest
    mkdir "$root.parts"
    tar -C "$root" -cf "$root.parts/layer.tar" .
    digest=$(sha256sum <"$root.parts/layer.tar")
    jq -n --arg layer "sha256:${digest%% *}" --arg architecture "$(dpkg --print-architecture)" \
        --argjson command "${3:-null}" '{
            os: "linux", architecture: $architecture, rootfs: {type: "layers", diff_ids: [$layer]},
            config: {Env: ["PATH=/usr/bin"], Cmd: $command}}' >"$root.parts/config.json"
    jq -n --arg tag "$2" '[{Config: "config.json", RepoTags: [$tag], Layers: ["layer.tar"]}]' \
        >"$root.parts/manifest.json"
    tar -C "$root.parts" -cf "$root.tar" manifest.json config.json layer.tar
    rm -r "$root" "$root.parts"
}

# The installation is reused until this script changes.
cmp -s "$0" "$tools/installed-by" && exit
echo "Installing Kubernetes, Helm and Redis in $tools"
rm -rf "$tools"
mkdir -p "$tools/images"
micromamba create --yes --quiet --prefix "$tools/conda" --channel conda-forge "${packages[@]}"
# conda-forge has no containerd.
(cd "$tools" && apt-get download -qq containerd && dpkg -x containerd_*.deb containerd && rm containerd_*.deb)

# The lab can't reach a registry. These stand-ins have the same names and the same basic tools as the real images.
basics=(/usr/bin/{sh,awk,cat,cut,date,env,grep,head,hostname,mkdir,rm,sed,seq,sleep,sort,tail,tee,timeout,tr,wc})
copy_programs "$tools/images/pause" /usr/bin/sleep
pack_image "$tools/images/pause" lab/pause:1 '["sleep", "infinity"]'
copy_programs "$tools/images/redis" "${basics[@]}" /usr/bin/bash "$tools"/conda/bin/redis-{server,cli}
pack_image "$tools/images/redis" redis:8.8.0 '["redis-server"]'
copy_programs "$tools/images/curl" "${basics[@]}" /usr/bin/curl
pack_image "$tools/images/curl" curlimages/curl:8.11.1
cp "$0" "$tools/installed-by"
