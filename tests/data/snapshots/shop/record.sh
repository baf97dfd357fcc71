#!/usr/bin/env bash
# Records the shop.db.gz of the lessons: eleven minutes of a small Kubernetes cluster, until its etcd
# is full.
#
#   ETCD=FOLDER KUBE=FOLDER ./record.sh      etcd 3.7 and Kubernetes 1.34; needs Linux, root and Node.js
#
# What the API server said on the way goes into said/, to compare with.
set -eu
: "${ETCD:?}" "${KUBE:?}"
here=$(cd "$(dirname "$0")" && pwd); own=$(mktemp -d); mkdir -p "$here/said"
trap 'kill $(jobs -p) 2>/dev/null; wait; rm -r "$own"' EXIT
store=http://127.0.0.1:12379 api=https://127.0.0.1:16443 plain=http://127.0.0.1:16440
kubectl() { "$KUBE/kubectl" --kubeconfig "$own/admin.conf" "$@"; }
etcdctl() { "$ETCD/etcdctl" --endpoints "$store" "$@"; }
# Some programs write the host's name into their objects.
run() { unshare --uts sh -c 'hostname control-plane && exec "$@"' sh "$@" >>"$own/log" 2>&1 & }
said() { kubectl get "$1" -n shop -o yaml >"$here/said/$2.yaml"; }

openssl genrsa -out "$own/key" 2048 2>/dev/null
for who in admin,admin,1,system:masters controllers,system:kube-controller-manager,2,system:masters \
    scheduler,system:kube-scheduler,3; do
    echo "token-$who" >>"$own/tokens.csv"; name=${who%%,*}; conf="$own/$name.conf"
    "$KUBE/kubectl" config --kubeconfig "$conf" set-cluster shop --server "$api" --insecure-skip-tls-verify
    "$KUBE/kubectl" config --kubeconfig "$conf" set-credentials "$name" --token "token-$name"
    "$KUBE/kubectl" config --kubeconfig "$conf" set-context shop --cluster shop --user "$name"
    "$KUBE/kubectl" config --kubeconfig "$conf" use-context shop
done >/dev/null

run "$ETCD/etcd" --name infra1 --data-dir "$own/data" --log-level error --quota-backend-bytes 2500000 \
    --listen-client-urls "$store" --advertise-client-urls "$store" --listen-peer-urls http://127.0.0.1:12380 \
    --initial-advertise-peer-urls http://127.0.0.1:12380 --initial-cluster infra1=http://127.0.0.1:12380
run "$KUBE/kube-apiserver" --etcd-servers "$store" --bind-address 127.0.0.1 --secure-port 16443 \
    --cert-dir "$own/certs" --advertise-address 203.0.113.10 --service-cluster-ip-range 10.96.0.0/16 \
    --authorization-mode RBAC --token-auth-file "$own/tokens.csv" --service-account-key-file "$own/key" \
    --service-account-issuer https://kubernetes.default.svc --service-account-signing-key-file "$own/key"
until kubectl get --raw /readyz >/dev/null 2>&1; do sleep 1; done
run "$KUBE/kube-controller-manager" --kubeconfig "$own/controllers.conf" --bind-address 127.0.0.1 \
    --secure-port 16444 --cert-dir "$own/certs" --service-account-private-key-file "$own/key"
run "$KUBE/kube-scheduler" --kubeconfig "$own/scheduler.conf" --bind-address 127.0.0.1 \
    --secure-port 16445 --cert-dir "$own/certs"
kubectl proxy --port 16440 >/dev/null &
until curl -fs "$plain/readyz" >/dev/null; do sleep 1; done
node "$here/nodes.mjs" "$plain" worker-1 worker-2 >>"$own/log" 2>&1 &
kubectl apply -f "$here/orders.yaml"
kubectl create namespace shop

# The API server compacts every five minutes, to where the store was five minutes before.
compactions() { etcdctl get compact_rev_key -w json | jq '.kvs[0].version // 0'; }
until [ "$(compactions)" -ge 1 ]; do sleep 1; done
kubectl apply -f "$here/shop.yaml"
kubectl rollout status -n shop deployment/web; sleep 5
said deployment/web web-1
sed 's/web:1.1/web:1.2/' "$here/shop.yaml" | kubectl apply -f -
kubectl rollout status -n shop deployment/web; sleep 5
said deployment/web web-2
for greeting in "good morning" "good evening" 你好; do
    kubectl patch configmap settings -n shop --patch "{\"data\": {\"greeting\": \"$greeting\"}}"
done
said configmap/settings settings
kubectl delete configmap prices -n shop
until [ "$(compactions)" -ge 2 ]; do sleep 1; done

sleep 5
kubectl create -f - <<<'{"apiVersion": "shop.example/v1", "kind": "Order", "metadata": {"name": "stuck", "namespace": "shop"}}'
node "$here/nodes.mjs" "$plain"
etcdctl snapshot save "$own/shop.db" >/dev/null
gzip -9nc "$own/shop.db" >"$here/../../../../src/app/lesson/src/course/shop.db.gz"
