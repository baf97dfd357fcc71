// A private mount namespace, in which the checks can mount disks and change /etc without affecting the machine.

import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readlinkSync, rmdirSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** Resolves to 127.0.0.1 in the namespace. `localhost` would not do, because etcd accepts it in listen URLs. */
export const HOST_NAME = "etcd.test";

let isPrivate = false;

/** Thrown by a check that needs the namespace when the script does not run as root. */
export class NeedsRootError extends Error {}

export function requireNamespace() {
  if (!isPrivate) throw new NeedsRootError("needs root");
}

/** As root, reruns this script in a new namespace, and returns only in that process. Otherwise does nothing. */
export function enterNamespace() {
  if (process.getuid?.() !== 0) return;
  const scratch = process.env.PROCEDURES_NAMESPACE_DIR;
  if (!scratch) {
    const directory = mkdtempSync(join(tmpdir(), "etcdscope-namespace-"));
    const { status, error } = spawnSync("unshare", ["--mount", "--propagation=private", ...process.argv], {
      env: { ...process.env, PROCEDURES_NAMESPACE_DIR: directory },
      stdio: "inherit",
    });
    rmdirSync(directory);
    if (error) throw error;
    process.exit(status ?? 1);
  }
  assert.notEqual(readlinkSync("/proc/self/ns/mnt"), readlinkSync(`/proc/${process.ppid}/ns/mnt`));
  isPrivate = true;
  mount("-t", "tmpfs", "tmpfs", scratch);
  for (const name of ["upper", "work"]) mkdirSync(join(scratch, name));
  mount("-t", "overlay", "overlay", "-o", `lowerdir=/etc,upperdir=${scratch}/upper,workdir=${scratch}/work`, "/etc");
  writeFileSync(join(scratch, "hosts"), `127.0.0.1 localhost ${HOST_NAME}\n`);
  mount("--bind", join(scratch, "hosts"), "/etc/hosts");
}

/** @param {string[]} args */
export function mount(...args) {
  requireNamespace();
  execFileSync("mount", args);
}
