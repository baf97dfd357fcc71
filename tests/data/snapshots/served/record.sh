#!/usr/bin/env bash
# Records objects.txt.gz: objects as etcd holds them, each beside what the API server says of it.
#
#   ETCD=FOLDER KUBE=FOLDER ./record.sh      etcd 3.7 and Kubernetes 1.34; needs Linux and Node.js
set -eu
: "${ETCD:?}" "${KUBE:?}"
here=$(cd "$(dirname "$0")" && pwd); own=$(mktemp -d)
trap 'kill $(jobs -p) 2>/dev/null; wait; rm -r "$own"' EXIT
store=http://127.0.0.1:22379 api=https://127.0.0.1:26443
kubectl() { "$KUBE/kubectl" --server "$api" --insecure-skip-tls-verify --token admin "$@"; }

openssl genrsa -out "$own/key" 2048 2>/dev/null
echo admin,admin,1,system:masters >"$own/tokens.csv"
"$ETCD/etcd" --name infra1 --data-dir "$own/data" --listen-client-urls "$store" \
    --advertise-client-urls "$store" --listen-peer-urls http://127.0.0.1:22380 \
    --initial-advertise-peer-urls http://127.0.0.1:22380 \
    --initial-cluster infra1=http://127.0.0.1:22380 2>"$own/log" &
"$KUBE/kube-apiserver" --etcd-servers "$store" --bind-address 127.0.0.1 --secure-port 26443 \
    --cert-dir "$own/certs" --advertise-address 203.0.113.10 \
    --service-cluster-ip-range 10.96.0.0/16 --authorization-mode RBAC --token-auth-file "$own/tokens.csv" \
    --service-account-key-file "$own/key" --service-account-signing-key-file "$own/key" \
    --service-account-issuer https://kubernetes.default.svc 2>>"$own/log" &
until kubectl get --raw /readyz >/dev/null 2>&1; do sleep 1; done

for namespace in shop ci; do
    kubectl create namespace "$namespace"
    kubectl create serviceaccount default -n "$namespace"
done
kubectl apply -f "$here/objects.yaml"
sleep 3
for resource in $(kubectl api-resources --verbs=list -o name | grep -v componentstatuses); do
    kubectl get "$resource" -A --show-managed-fields -o json
done >"$own/said"
"$ETCD/etcdctl" --endpoints "$store" get --prefix /registry/ -w json >"$own/held"
node "$here/pair.mjs" "$own/held" "$own/said" | gzip -9n >"$here/objects.txt.gz"
