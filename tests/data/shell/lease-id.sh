LEASE_ID=$(echo "lease 694d5765fc71500b granted with TTL(30s)" | awk '{print $2}')
echo ${LEASE_ID}
