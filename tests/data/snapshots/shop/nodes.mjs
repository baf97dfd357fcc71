// Stands in for what runs beside the control plane, through `kubectl proxy`:
//
//   node nodes.mjs http://127.0.0.1:PORT worker-1 worker-2   kubelets, until they are stopped
//   node nodes.mjs http://127.0.0.1:PORT                     an operator, until etcd is full

const [server, ...nodes] = process.argv.slice(2);
const LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases";
const agent = nodes.length ? "kubelet/v1.34.3" : "order-operator/1.0";

async function call(method, path, body, form = "application/json") {
  const headers = { "user-agent": agent, "content-type": form };
  const answer = await fetch(server + path, { method, headers, body: body && JSON.stringify(body) });
  return { ok: answer.ok, ...(await answer.json()) };
}
const patch = (path, status) => call("PATCH", `${path}/status`, { status }, "application/merge-patch+json");
const sleep = (ms) => new Promise((done) => setTimeout(done, ms));
const now = () => new Date().toISOString().replace(/\.\d+Z/, "Z");
const condition = (type, status = "True") => ({ type, status, lastTransitionTime: now() });

async function join(name) {
  await call("POST", "/api/v1/nodes", { metadata: { name, labels: { "kubernetes.io/hostname": name } } });
  const size = { cpu: "4", memory: "8192Mi", pods: "110" };
  const conditions = [condition("Ready"), condition("MemoryPressure", "False"), condition("DiskPressure", "False")];
  const heard = conditions.map((known) => ({ ...known, lastHeartbeatTime: now(), reason: "Kubelet", message: "" }));
  await patch(`/api/v1/nodes/${name}`, { conditions: heard, capacity: size, allocatable: size });
}

/** A kubelet renews its node's lease every ten seconds. */
async function renew(name) {
  const renewTime = new Date().toISOString().replace("Z", "000Z");
  const spec = { holderIdentity: name, leaseDurationSeconds: 40, renewTime };
  const lease = await call("GET", `${LEASES}/${name}`);
  if (lease.ok) await call("PUT", `${LEASES}/${name}`, { ...lease, ok: undefined, spec });
  else await call("POST", LEASES, { metadata: { name }, spec });
}

let started = 0;
async function run({ metadata, spec, status }) {
  const path = `/api/v1/namespaces/${metadata.namespace}/pods/${metadata.name}`;
  if (metadata.deletionTimestamp) return call("DELETE", path, { gracePeriodSeconds: 0 });
  if (status.phase !== "Pending") return undefined;
  started += 1;
  const ready = ["PodScheduled", "Initialized", "ContainersReady", "Ready"].map((type) => condition(type));
  const containerStatuses = spec.containers.map(({ name, image }) => ({
    name, image, imageID: image, ready: true, started: true, restartCount: 0,
    containerID: `containerd://${String(started).padStart(64, "0")}`, state: { running: { startedAt: now() } },
  }));
  const podIP = `198.51.100.${started}`;
  return patch(path, { phase: "Running", startTime: now(), podIP, podIPs: [{ ip: podIP }], conditions: ready, containerStatuses });
}

async function kubelets() {
  for (const node of nodes) await join(node);
  for (let second = 0; ; second += 1) {
    if (second % 10 === 0) for (const node of nodes) await renew(node);
    const pods = (await call("GET", "/api/v1/pods")).items ?? [];
    for (const pod of pods) if (pod.spec.nodeName) await run(pod);
    await sleep(1000);
  }
}

/** It writes down that it failed, hears of the change, and tries again. */
async function operator() {
  for (let attempt = 1; ; attempt += 1) {
    const steps = Array.from({ length: 12 }, (_, at) => ({
      step: `reserve-${at + 1}`, state: "retrying", attempt, message: "warehouse did not answer",
    }));
    const said = await patch("/apis/shop.example/v1/namespaces/shop/orders/stuck", { steps });
    if (!said.ok) return console.log(`after ${attempt - 1} writes: ${said.message}`);
  }
}

await (nodes.length ? kubelets() : operator());
