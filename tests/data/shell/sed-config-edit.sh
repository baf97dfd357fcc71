cat > etcd.conf <<'EOF'
name: n1
data-dir: /var/lib/etcd
#quota-backend-bytes: 0
listen-client-urls: http://localhost:2379
EOF
sed -i.bak -e 's/^name: .*/name: n2/' -e 's/^#\(quota-backend-bytes\): .*/\1: 8589934592/' etcd.conf
cat etcd.conf; head -1 etcd.conf.bak; sed -n 's/^listen-client-urls: //p' etcd.conf
sed -i '/^data-dir/d' etcd.conf; wc -l < etcd.conf
