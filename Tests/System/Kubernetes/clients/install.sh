#!/bin/bash
# Usage: install.sh FOLDER
# Downloads the Python client libraries, and iptables for kube-proxy, into FOLDER. Nothing is installed system-wide.
set -euo pipefail
folder=$1
# The Python in the lab may be older than the one that runs pip, and may need async-timeout.
python_packages=(redis==8.2.1 valkey==6.2.0 async-timeout)

# The installation is reused until this script changes. Two test runs may start at the same time.
exec {lock}<"$0"
flock "$lock"
cmp -s "$0" "$folder/installed-by" && exit
echo "Installing redis-py, valkey-py and iptables in $folder"
rm -rf "$folder"
mkdir -p "$folder/bin"
python3 -m pip install --quiet --disable-pip-version-check --target "$folder/python" "${python_packages[@]}"
for package in iptables libmnl0 libnetfilter-conntrack3 libnfnetlink0 libnftnl11 libxtables12; do
    (cd "$folder" && apt-get download -qq $package && dpkg -x "$package"_*.deb debian && rm "$package"_*.deb)
done

libraries=$(dirname "$folder"/debian/usr/lib/*/xtables)
for program in iptables iptables-save iptables-restore; do
    install /dev/stdin "$folder/bin/$program" <<END
#!/bin/sh
LD_LIBRARY_PATH="$libraries" XTABLES_LIBDIR="$libraries/xtables" \\
    exec "$folder/debian/usr/sbin/xtables-nft-multi" $program "\$@"
END
done
cp "$0" "$folder/installed-by"
