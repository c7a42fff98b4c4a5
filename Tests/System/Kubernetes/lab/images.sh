# shellcheck shell=bash
# Builds container images from local programs.
: "${tools:?}"

# ldd fails for a static program.
list_libraries() {
    { ldd "$@" 2>/dev/null || true; } | awk '/^\t/ { for (i = 1; i <= NF; i++) if ($i ~ /^\//) print $i }' | sort -u
}

# copy_programs ROOT PROGRAM...: copies programs into an image, with the shared libraries that they load.
copy_programs() {
    local root=$1 library
    shift
    mkdir -p "$root"/{usr/bin,usr/lib,etc,tmp}
    ln -sfn usr/bin "$root/bin"
    cp --dereference "$@" "$root/usr/bin/"
    list_libraries "$@" | while read -r library; do
        case $library in
        "$tools"/*) cp --dereference "$library" "$root/usr/lib/" ;;
        *) cp --dereference --parents "$library" "$root" ;;
        esac
    done
}

# pack_image ROOT TAG [COMMAND [KEY]]: writes ROOT.tar in the format of "docker save".
# COMMAND is a JSON array, and KEY is Cmd or Entrypoint.
pack_image() {
    local root=$1 digest
    mkdir "$root.parts"
    tar -C "$root" -cf "$root.parts/layer.tar" .
    digest=$(sha256sum <"$root.parts/layer.tar")
    jq -n --arg layer "sha256:${digest%% *}" --arg architecture "$(dpkg --print-architecture)" \
        --argjson command "${3:-null}" --arg key "${4:-Cmd}" '{
            os: "linux", architecture: $architecture, rootfs: {type: "layers", diff_ids: [$layer]},
            config: {Env: ["PATH=/usr/bin"], ($key): $command}}' >"$root.parts/config.json"
    jq -n --arg tag "$2" '[{Config: "config.json", RepoTags: [$tag], Layers: ["layer.tar"]}]' \
        >"$root.parts/manifest.json"
    tar -C "$root.parts" -cf "$root.tar" manifest.json config.json layer.tar
    rm -r "$root" "$root.parts"
}
