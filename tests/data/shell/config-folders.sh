set -e
base=etc/etcd
mkdir -p "$base"/{ssl,conf.d}
cat > "$base/etcd.conf.tmp" <<END
name: infra1
data-dir: /var/lib/etcd
END
mv "$base/etcd.conf.tmp" "$base/etcd.conf"
cp "$base/etcd.conf" "$base/etcd.conf.bak"
sed -i 's/infra1/infra2/' "$base/etcd.conf"
diff "$base/etcd.conf.bak" "$base/etcd.conf" || true
find etc -type f | sort
