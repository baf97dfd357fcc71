// Checks of replace-member, check-members, compare-hashes and move-leader.

import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { waitFor } from "../cluster.mjs";
import { placeholders, procedure } from "../runbook.mjs";

/** @typedef {import("../deployment.mjs").Deployment} Deployment */

/** @param {Deployment} cluster */
export async function replaceDamagedMember(cluster) {
  const member = cluster.members[2];
  const values = { ...placeholders(cluster, member), MEMBER_ID: cluster.idOf(member) };
  cluster.must("etcdctl put order damage-this-value; etcdctl put order 17");
  cluster.must("etcdctl get order", { ETCDCTL_ENDPOINTS: member.clientUrl });
  assert.match(cluster.run(procedure("replace-member/move-data", values)).output, /Not moved/);
  await cluster.kill(member);
  const logs = join(member.dataDir, "member/wal");
  const path = join(logs, readdirSync(logs).find((name) => name.endsWith(".wal")) ?? "");
  const log = readFileSync(path);
  log[log.indexOf("damage-this-value")] ^= 1;
  writeFileSync(path, log);

  // etcd rejects a membership change until a quorum has been connected for five seconds.
  await waitFor("member remove", () => cluster.run(procedure("replace-member/remove", values)).ok);
  await waitFor("member add", () => cluster.run(procedure("replace-member/add", values)).ok);
  await once(cluster.start(member, procedure("replace-member/start", values)), "exit");
  assert.match(cluster.log(member), /crc mismatch/, "the member must fail to start with its old data directory");
  cluster.must(procedure("replace-member/move-data", values));
  cluster.start(member, procedure("replace-member/start", values));
  await cluster.waitUntilHealthy();
  const read = "etcdctl get order --print-value-only --consistency=s";
  assert.equal(cluster.must(read, { ETCDCTL_ENDPOINTS: member.clientUrl }), "17\n");
  assert.equal(cluster.status().length, 3);
}

/** @param {Deployment} cluster */
export async function moveLeader(cluster) {
  const leader = () => cluster.status().find(({ isLeader }) => isLeader)?.url ?? "";
  const before = leader();
  const [target] = cluster.members.filter(({ clientUrl }) => clientUrl !== before);
  cluster.must(procedure("move-leader", { LEADER_URL: before, MEMBER_ID: cluster.idOf(target) }));
  assert.equal(leader(), target.clientUrl);
}

/** @param {Deployment} cluster */
export async function hashesDifferOnlyForDamagedMember(cluster) {
  const readHashes = async () => {
    let stdout = "";
    await waitFor("all members to reach the revision", () => {
      const result = cluster.run(procedure("compare-hashes"));
      assert.ok(result.ok || result.output.includes("future revision"), result.output);
      stdout = result.stdout;
      return result.ok;
    });
    const rows = stdout.split("\n").map((line) => line.split(", "));
    return cluster.members.map(({ clientUrl }) => rows.find(([url]) => url === clientUrl)?.[1]);
  };
  cluster.must("etcdctl put order original-value");
  for (let round = 0; round < 20; round++) assert.equal(new Set(await readHashes()).size, 1, "healthy members differ");
  assert.equal(cluster.run(procedure("compare-hashes"), cluster.withoutProgram("awk")).ok, false);

  const member = cluster.members[2];
  await cluster.stop(member);
  const path = join(member.dataDir, "member/snap/db");
  writeFileSync(path, readFileSync(path, "latin1").replaceAll("original-value", "modified-value"), "latin1");
  cluster.start(member);
  await cluster.waitUntilHealthy();
  assert.match(cluster.must("etcdctl get order", { ETCDCTL_ENDPOINTS: member.clientUrl }), /modified-value/);
  const [first, second, damaged] = await readHashes();
  assert.equal(first, second);
  assert.notEqual(first, damaged);
}

/** @param {Deployment} cluster */
export async function checkMembersWithoutQuorum(cluster) {
  const [survivor, ...others] = cluster.members;
  const values = { ALL_CLIENT_URLS: cluster.members.map(({ clientUrl }) => clientUrl).join(",") };
  cluster.must(procedure("check-members", values));
  await cluster.stopWriter();
  await Promise.all(others.map((member) => cluster.kill(member)));
  const health = cluster.run(procedure("check-members/health", values));
  for (const { clientUrl } of cluster.members)
    assert.ok(health.output.includes(`${clientUrl} is unhealthy`), health.output);
  const status = cluster.run(procedure("check-members/status", values));
  assert.ok(status.stdout.includes(survivor.clientUrl), status.output);
  for (const { clientUrl } of others)
    assert.ok(status.output.includes(`status of endpoint ${clientUrl}`), status.output);
}
