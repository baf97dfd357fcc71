// Checks of stop-control-plane and start-control-plane. etcd is real, crictl is a stub, and the
// checks do the kubelet's job of stopping and starting etcd.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { waitFor } from "../cluster.mjs";
import { mount, requireNamespace } from "../namespace.mjs";
import { placeholders, procedure } from "../runbook.mjs";

/** @typedef {import("../deployment.mjs").Deployment} Deployment */

const MANIFEST_DIR = "/etc/kubernetes/manifests";
const MANIFESTS = ["etcd.yaml", "kube-apiserver.yaml"];

function createManifests() {
  requireNamespace();
  mkdirSync("/etc/kubernetes", { recursive: true });
  mount("-t", "tmpfs", "tmpfs", "/etc/kubernetes");
  mkdirSync(MANIFEST_DIR);
  for (const name of MANIFESTS) writeFileSync(join(MANIFEST_DIR, name), "");
}

/**
 * Returns an environment in which crictl runs `script`.
 * @param {Deployment} cluster
 * @param {string} script
 */
function withCrictl(cluster, script) {
  const env = cluster.withoutProgram("crictl");
  writeFileSync(join(env.PATH, "crictl"), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  return env;
}

/** @param {Deployment} cluster */
export async function controlPlaneWaitsForEtcdToExit(cluster) {
  createManifests();
  const member = cluster.members[2];
  const env = withCrictl(
    cluster,
    `echo '1a  2b  1 hour ago  Running  etcd-backup  0  3c  etcd-backup-x  kube-system'
     [ -e /proc/${member.process?.pid} ] && echo '4d  5e  1 hour ago  Running  etcd  0  6f  etcd-m3  kube-system'
     echo >> crictl-calls`,
  );
  cluster.must(procedure("stop-control-plane/stop"), env);
  assert.deepEqual(readdirSync(MANIFEST_DIR), []);
  const script = `exec ${procedure("stop-control-plane/wait")}`;
  const wait = spawn("sh", ["-c", script], { cwd: cluster.directory, env, stdio: "ignore" });
  try {
    await waitFor("the wait to poll twice", () => readFileSync(join(cluster.directory, "crictl-calls")).length >= 3);
    assert.equal(wait.exitCode, null, "the wait ended while etcd was running");
    await cluster.stop(member);
    await waitFor("the wait to end", () => wait.exitCode === 0);
  } finally {
    wait.kill();
  }
  cluster.must(procedure("start-control-plane"));
  assert.deepEqual(readdirSync(MANIFEST_DIR), MANIFESTS);
  cluster.start(member);
  await cluster.waitUntilHealthy();
}

/** @param {Deployment} cluster */
export async function controlPlaneIsUntouchedWithoutWorkingCrictl(cluster) {
  createManifests();
  const [member] = cluster.members;
  cluster.must("etcdctl snapshot save backup.db");
  const list = () => cluster.must(`ls -i ${member.dataDir} ${MANIFEST_DIR}`);
  const before = list();
  for (const env of [cluster.withoutProgram("crictl"), withCrictl(cluster, "exit 1")]) {
    // Each step runs although the previous one failed, as when all of them are pasted at once.
    for (const step of ["stop-control-plane/stop", "stop-control-plane/wait", "restore/move-data", "restore/restore"]) {
      assert.equal(cluster.run(procedure(step, placeholders(cluster, member)), env).ok, false, step);
      assert.equal(list(), before, step);
    }
  }
}
