// Checks of restore, restore-single-node and copy-owner.

import assert from "node:assert/strict";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { placeholders, procedure } from "../runbook.mjs";

/** @typedef {import("../deployment.mjs").Deployment} Deployment */

/** @param {Deployment} cluster */
export async function restoreAllMembers(cluster) {
  cluster.must("etcdctl put order 17; etcdctl snapshot save backup.db; etcdctl del order; etcdctl put later 1");
  const [{ revision }] = cluster.status();
  await cluster.stopWriter();
  await cluster.killAll();
  for (const member of cluster.members) cluster.must(procedure("restore", placeholders(cluster, member)));
  await cluster.startAll();
  const status = cluster.status();
  assert.equal(status.length, 3);
  assert.equal(status.filter(({ isLeader }) => isLeader).length, 1);
  assert.ok(status.every((member) => member.clusterId === status[0].clusterId && member.revision > revision));
  assert.equal(cluster.must("etcdctl get a --from-key"), "order\n17\n");
  const watch = cluster.run(`timeout 10 etcdctl watch order --rev=${revision}`);
  assert.match(watch.output, /required revision has been compacted/, "old watches must fail after the restore");
}

/** @param {Deployment} cluster */
export async function shortRestoreMakesSingleNodeClusters(cluster) {
  cluster.must("etcdctl put order 17; etcdctl snapshot save backup.db; etcdctl del order");
  await cluster.stopWriter();
  await cluster.killAll();
  for (const member of cluster.members) {
    const values = { ...placeholders(cluster, member), NEW_DATA_DIR: join(member.dataDir, "restored") };
    cluster.must(procedure("restore-single-node", values));
    cluster.must(procedure("copy-owner", values));
    member.dataDir = values.NEW_DATA_DIR;
  }
  await cluster.startAll();
  for (const { clientUrl } of cluster.members) {
    const env = { ETCDCTL_ENDPOINTS: clientUrl };
    assert.equal(cluster.must("etcdctl get order --print-value-only; etcdctl member list | grep -c .", env), "17\n1\n");
  }
}

/** @param {Deployment} cluster */
export async function restoreStopsWhenPreconditionFails(cluster) {
  const member = cluster.members[2];
  const values = placeholders(cluster, member);
  cluster.must("etcdctl put order original-value; etcdctl snapshot save backup.db");
  const list = () => cluster.must(`ls -i ${member.dataDir}`);
  const before = list();
  assert.match(cluster.run(procedure("restore", values)).output, /Not moved.*\nNot restored/);
  await cluster.stopWriter();
  await cluster.killAll();
  assert.equal(cluster.run(procedure("restore", values), cluster.withoutProgram("uname")).ok, false);
  // etcd 3.4 has no etcdutl.
  assert.match(
    cluster.run(procedure("restore", values), cluster.withoutProgram("etcdutl")).output,
    /needs etcdutl 3.5/,
  );
  assert.equal(list(), before);
  cluster.must(procedure("restore/move-data", values));

  /**
   * @param {string} snapshot
   * @param {RegExp} error
   * @param {Record<string, string>} [env]
   */
  const assertNotRestored = (snapshot, error, env) => {
    const { ok, output } = cluster.run(procedure("restore/restore", { ...values, SNAPSHOT: snapshot }), env);
    assert.match(output, error);
    assert.ok(!ok && !existsSync(join(member.dataDir, "member")), output);
  };
  const backup = readFileSync(join(cluster.directory, "backup.db"), "latin1");
  /** @param {string} bytes */
  const writeDamaged = (bytes) => writeFileSync(join(cluster.directory, "damaged.db"), bytes, "latin1");
  for (const missingBytes of [1, 32, 5000, 512]) {
    writeDamaged(backup.slice(0, -missingBytes));
    // etcdutl assumes that a file has a checksum if its length modulo 512 is 32.
    assertNotRestored("damaged.db", missingBytes % 512 ? /snapshot missing hash/ : /expected sha256/);
  }
  writeDamaged(backup.replaceAll("original-value", "modified-value"));
  cluster.must("etcdutl snapshot status damaged.db");
  assertNotRestored("damaged.db", /expected sha256/);
  for (const program of cluster.setup.serviceUser ? ["etcdutl", "chown"] : ["etcdutl"]) {
    assertNotRestored("backup.db", /command not found/, cluster.withoutProgram(program));
  }
  cluster.must(procedure("restore/restore", values));
}
