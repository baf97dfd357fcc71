#!/usr/bin/env bash
# 13. Service registration
LEASE_ID=$(etcdctl lease grant 30 | awk '{print $2}')
echo ${LEASE_ID}
etcdctl put --lease=${LEASE_ID} /services/pay/10.0.0.7:80 '{"alive":true}'
etcdctl get /services/ --prefix
etcdctl lease timetolive --keys ${LEASE_ID}
etcdctl lease keep-alive $LEASE_ID &
sleep 1
etcdctl lease revoke $LEASE_ID
wait
etcdctl get /services/ --prefix
