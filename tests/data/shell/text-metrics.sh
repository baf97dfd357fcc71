cat > m <<'EOF'
# HELP etcd_server_has_leader Whether a leader exists.
etcd_server_has_leader 1
etcd_disk_wal_fsync_duration_seconds_sum 0.25
etcd_disk_wal_fsync_duration_seconds_count 100
grpc_server_handled_total{grpc_code="OK",grpc_method="Range"} 7
EOF
awk '/^etcd_server_has_leader/{print $2}' m
awk '/fsync.*_sum/{s=$2} /fsync.*_count/{c=$2} END{printf "%.4f\n", s/c}' m
sed -n 's/.*grpc_method="\([^"]*\)".* \([0-9]*\)$/\1 \2/p' m; grep -v '^#' m | awk '{n++} END{print n}'
