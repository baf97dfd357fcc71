// Checks of reclaim-space and log-in.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

import { unusedUrls, waitFor } from "../cluster.mjs";
import { post, putAll } from "../gateway.mjs";
import { options } from "../options.mjs";
import { procedure, withoutFlag } from "../runbook.mjs";

/** @typedef {import("../deployment.mjs").Deployment} Deployment */

const ROOT = fileURLToPath(new URL("../../..", import.meta.url));

/**
 * Writes values of 1 kB, 100 in each transaction, until the NOSPACE alarm is raised.
 * @param {Deployment} cluster
 * @param {(count: number) => string} keyOf Returns the key of the nth write.
 */
async function fill(cluster, keyOf) {
  for (let count = 0; ; count += 100) {
    const keys = Array.from({ length: 100 }, (_, offset) => keyOf(count + offset));
    const { ok, body } = await putAll(cluster.members[0].clientUrl, cluster.tls, keys, "x".repeat(1000));
    if (body.includes("database space exceeded")) return;
    assert.ok(ok, body);
  }
}

/**
 * Checks that the members were defragmented one at a time, with the leader last.
 * @param {Deployment} cluster
 * @param {string | undefined} leaderUrl
 */
function assertDefragmentedInTurn(cluster, leaderUrl) {
  const spans = cluster.members.map((member) => {
    /** @param {string} message */
    const time = (message) => new RegExp(`"ts":"([^"]+)".*"msg":"${message}"`).exec(cluster.log(member))?.[1] ?? "";
    return { url: member.clientUrl, start: time("starting defragment"), end: time("finished defragment") };
  });
  spans.sort((a, b) => a.start.localeCompare(b.start));
  assert.ok(spans[0].start, "a member was not defragmented");
  spans.slice(1).forEach(({ start }, index) => assert.ok(start >= spans[index].end, "defragmentations overlapped"));
  assert.equal(spans.at(-1)?.url, leaderUrl, "the leader was not defragmented last");
}

/**
 * Checks each member's size, and that writes succeed without raising the alarm again.
 * @param {Deployment} cluster
 * @param {number} maxBytes
 * @param {Record<string, string>} [env]
 */
function assertReclaimed(cluster, maxBytes, env) {
  const sizes = cluster.status(env).map(({ bytes }) => bytes);
  console.log(`  sizes afterwards: ${sizes.join(", ")} bytes; allowed: ${maxBytes}`);
  assert.ok(
    sizes.every((bytes) => bytes <= maxBytes),
    "a member's database is larger than predicted",
  );
  assert.equal(cluster.must("etcdctl put a 1; etcdctl put a 2; etcdctl alarm list", env), "OK\nOK\n");
}

/** @param {Deployment} cluster */
export async function reportShrinksFullDatabaseWithAuth(cluster) {
  // The writer has no password, and the predicted size holds only for the data in the snapshot.
  await cluster.stopWriter();
  const root = { ETCDCTL_USER: "root:PASSWORD" };
  await fill(cluster, (count) => `/key/${count % 100}`);
  cluster.must("etcdctl user add root:PASSWORD; etcdctl user grant-role root root; etcdctl auth enable");
  cluster.must("etcdctl snapshot save full.db", root);
  // A live cluster moves on, and Kubernetes compacts it every five minutes.
  const { revision } = JSON.parse(cluster.must("etcdctl del /key/0 -w json", root)).header;
  cluster.must(`etcdctl compaction ${revision}; etcdctl del /key/1`, root);
  const [program, ...prefix] = options.etcdscope ? [options.etcdscope] : ["cargo", "run", "--quiet", "--"];
  const args = [...prefix, "db", join(cluster.directory, "full.db"), "--json"];
  const json = execFileSync(program, args, { cwd: ROOT, encoding: "utf8", maxBuffer: 1 << 26 });
  /** @type {{fileBytes: number, advice: {line: string, leavesBytes: number}[]}} */
  const { fileBytes, advice } = JSON.parse(json);
  const promised = advice[advice.length - 1].leavesBytes;
  console.log(`  the report predicts that the file shrinks from ${fileBytes} to ${promised} bytes`);
  assert.ok(fileBytes >= 0.9 * cluster.quotaBytes);
  // With TLS, the report starts with kubeadm's settings, which a reader replaces with their own.
  const lines = advice.map(({ line }) => line).filter((line) => !line.includes("/etc/kubernetes/pki"));
  const script = withoutFlag(lines.join("\n"));
  assert.doesNotMatch(script, /:2379\b/, "the commands must not reach another cluster");
  assert.ok(script.includes(procedure("log-in")));
  const leader = cluster.status(root).find(({ isLeader }) => isLeader);
  cluster.must(script);
  assertReclaimed(cluster, Math.round(promised * 1.1), root);
  assertDefragmentedInTurn(cluster, leader?.url);
}

/** @param {Deployment} cluster */
export async function reclaimSpaceAfterDeletingKeys(cluster) {
  // This member compacts more slowly than the one that receives the request.
  await cluster.kill(cluster.members[2]);
  cluster.flags += " --compaction-sleep-interval=100ms";
  cluster.start(cluster.members[2]);
  await cluster.waitUntilHealthy();
  await fill(cluster, (count) => `/key/${count}`);
  cluster.must("etcdctl del /key/ --prefix --command-timeout=10m");
  const leader = cluster.status().find(({ isLeader }) => isLeader);
  cluster.must(procedure("reclaim-space"));
  // etcd 3.7 keeps the tombstones of the compacted revision itself: 40 bytes or so for each key.
  assertReclaimed(cluster, cluster.quotaBytes / 10);
  assertDefragmentedInTurn(cluster, leader?.url);
}

/** @param {Deployment} cluster */
export async function largerQuotaThenDisarm(cluster) {
  await fill(cluster, (count) => `/key/${count}`);
  cluster.flags += ` --quota-backend-bytes=${2 * cluster.quotaBytes}`;
  for (const member of cluster.members) {
    await cluster.kill(member);
    cluster.start(member);
    await waitFor(member.name, () => cluster.run("etcdctl get a", { ETCDCTL_ENDPOINTS: member.clientUrl }).ok);
  }
  cluster.must(procedure("reclaim-space/disarm"));
  assertReclaimed(cluster, 2 * cluster.quotaBytes);
}

/**
 * Checks that the defragmentation script stops for a reason, before it has touched any member.
 * @param {Deployment} cluster @param {RegExp} reason
 * @param {{before?: string, env?: Record<string, string>}} [options]
 */
function assertDefragmentStops(cluster, reason, { before = "", env } = {}) {
  const { ok, output } = cluster.run(`${before}\n${procedure("reclaim-space/defragment")}`, env);
  assert.ok(!ok && reason.test(output), output);
  for (const member of cluster.members) assert.doesNotMatch(cluster.log(member), /starting defragment/);
}

/**
 * Returns an environment in which etcdctl's output is edited, to report a state that these members can't be put in.
 * @param {Deployment} cluster @param {string} edit A script for `sed -E`.
 */
function withEditedOutput(cluster, edit) {
  const directory = join(cluster.directory, "edited");
  mkdirSync(directory, { recursive: true });
  const wrapper = `#!/bin/bash\nset -o pipefail\n"${options.bin}/etcdctl" "$@" | sed -E '${edit}'\n`;
  writeFileSync(join(directory, "etcdctl"), wrapper, { mode: 0o755 });
  return { PATH: `${directory}:${cluster.env.PATH}` };
}

/** @param {Deployment} cluster */
export async function defragmentStopsOnUnsafeRelease(cluster) {
  /** @param {string} version */
  const withLastMemberAt = (version) => withEditedOutput(cluster, `3s/, 3\\.[0-9]+\\.[0-9]+,/, ${version},/`);
  for (const version of ["3.5.0-rc.1", "3.5.5"])
    assertDefragmentStops(cluster, /3\.5\.0 to 3\.5\.5/, { env: withLastMemberAt(version) });
  cluster.must(procedure("reclaim-space/defragment"), withLastMemberAt("3.5.12"));
}

/** @param {Deployment} cluster */
export async function defragmentStopsWhileMemberLags(cluster) {
  const env = withEditedOutput(cluster, '0,/"RaftAppliedIndex"/s/("RaftAppliedIndex" :).*/\\1 1/');
  assertDefragmentStops(cluster, /lagging/, { env });
}

/** @param {Deployment} cluster */
export async function defragmentStopsIfEtcdctlIsAliased(cluster) {
  for (const before of ["[ -z $BASH ] || shopt -s expand_aliases; alias etcdctl=true", "etcdctl() { true; }"])
    assertDefragmentStops(cluster, /alias or function/, { before });
}

/** @param {Deployment} cluster */
export async function reclaimSpaceKeepsCorruptAlarm(cluster) {
  await cluster.stopWriter();
  for (const alarm of ["NOSPACE", "CORRUPT"]) {
    const request = { action: "ACTIVATE", alarm, memberID: BigInt(`0x${cluster.idOf(cluster.members[0])}`).toString() };
    const { ok, body } = await post(`${cluster.members[0].clientUrl}/v3/maintenance/alarm`, cluster.tls, request);
    assert.ok(ok, body);
  }
  const env = { ETCDCTL_WRITE_OUT: "json" };
  assertDefragmentStops(cluster, /CORRUPT alarm/, { env });
  assert.equal(cluster.run(procedure("reclaim-space/disarm"), env).ok, false);
  assert.match(cluster.must("etcdctl alarm list"), /CORRUPT/);
  cluster.must(procedure("clear-corrupt"));
  assert.equal(cluster.must("etcdctl alarm list"), "");
}

/** @param {Deployment} cluster */
export async function defragmentAsksForPasswordOnce(cluster) {
  await cluster.stopWriter();
  cluster.must("etcdctl user add 'root:a b'; etcdctl user grant-role root root; etcdctl auth enable");
  writeFileSync(join(cluster.directory, "step"), procedure("reclaim-space/defragment"));
  const env = { ETCDCTL_USER: "root" };
  const withoutTerminal = cluster.run(`setsid --wait ${cluster.shell} -f step`, env);
  assert.ok(!withoutTerminal.ok && withoutTerminal.output.includes("/dev/tty"), withoutTerminal.output);
  const screen = cluster.must(`echo 'a b' | script -qec '${cluster.shell} -f step' /dev/null`, env);
  assert.equal(screen.match(/Password:/g)?.length, 1, screen);
  assert.equal(screen.match(/Finished defragmenting/g)?.length, 3, screen);
}

/** @param {Deployment} cluster */
export async function defragmentDoesNotStartWhileMemberIsDown(cluster) {
  await cluster.kill(cluster.members[2]);
  assert.equal(cluster.run(procedure("reclaim-space/defragment")).ok, false);
  for (const member of cluster.members) assert.doesNotMatch(cluster.log(member), /starting defragment/);
}

/** @param {Deployment} cluster */
export async function reclaimSpaceDiscardsNothingWithoutAwk(cluster) {
  cluster.must("etcdctl put a 1; etcdctl put a 2");
  const env = cluster.withoutProgram("awk");
  assert.equal(cluster.run(procedure("reclaim-space/compact"), env).ok, false);
  const { ok, output } = cluster.run(procedure("reclaim-space/defragment"), env);
  assert.ok(!ok && /awk: command not found|command not found: awk/.test(output), output);
  cluster.must("etcdctl get a --rev=1");
  for (const member of cluster.members) assert.doesNotMatch(cluster.log(member), /starting defragment/);
}

/** @param {Deployment} cluster */
export async function defragmentStopsAtFirstFailure(cluster) {
  const impatient = procedure("reclaim-space/defragment").replace(/(?<=defrag --command-timeout=)\w+/, "1ns");
  const { ok, output } = cluster.run(impatient);
  assert.ok(!ok, output);
  assert.equal(output.match(/Failed to defragment/g)?.length, 1, output);
}

/** @param {Deployment} cluster */
export async function reclaimSpaceWithLearner(cluster) {
  const [clientUrl, peerUrl] = (await unusedUrls(2)).map((url) =>
    cluster.members[0].clientUrl.replace(/\d+$/, new URL(url).port),
  );
  const learner = { name: "learner", dataDir: join(cluster.directory, "learner.etcd"), clientUrl, peerUrl };
  const owner = cluster.must(`stat -c %u:%g ${cluster.members[0].dataDir}`).trim();
  cluster.must(`mkdir -m 700 ${learner.dataDir}; chown ${owner} ${learner.dataDir}`);
  await waitFor("member add", () => cluster.run(`etcdctl member add learner --learner --peer-urls=${peerUrl}`).ok);
  cluster.members.push(learner);
  cluster.initialCluster += `,learner=${peerUrl}`;
  const startLearner = async () => {
    cluster.start(learner, `etcd ${cluster.flagsOf(learner)} --initial-cluster-state=existing`);
    await waitFor("the learner", () => cluster.run("etcdctl endpoint status --cluster").stdout.includes(clientUrl));
  };
  await startLearner();
  await fill(cluster, (count) => `/key/${count % 100}`);
  cluster.must(procedure("reclaim-space/compact"));
  const { ok, output } = cluster.run(procedure("reclaim-space/defragment"));
  assert.ok(!ok && output.includes("Not finished: stop each learner"), output);
  assert.equal(output.match(/Finished defragmenting/g)?.length, 3, output);

  await waitFor("the learner's compaction", () => cluster.log(learner).includes("finished scheduled compaction"));
  await cluster.stop(learner);
  const [user, group] = owner.split(":");
  cluster.must(`setpriv --reuid=${user} --regid=${group} --keep-groups etcdutl defrag --data-dir ${learner.dataDir}`);
  await startLearner();
  cluster.must(procedure("reclaim-space/disarm"));
  assertReclaimed(cluster, cluster.quotaBytes / 10);
}
