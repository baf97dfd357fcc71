// Repeats the steps of one lesson against real etcd, and saves what its two programs printed.
// record.mjs runs this in a private network namespace.
//
//   node scenarios.mjs BIN PROGRAMS NAME

import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";

import { waitFor } from "../../../scripts/procedures/cluster.mjs";
import { Testbed } from "./testbed.mjs";

const PROCEDURES = new URL("../../../src/commands/runbook/src/procedures.txt", import.meta.url);

/**
 * One step of a recommended procedure, with its placeholders filled in.
 * @param {string} step
 * @param {Record<string, string>} values
 */
function procedure(step, values) {
  const lines = readFileSync(PROCEDURES, "utf8").split(/\n(?!\|)/);
  const line = lines.find((candidate) => candidate.startsWith(`${step} `))?.replace(/\n\| ?/g, "\n");
  assert.ok(line, `no procedure ${step}`);
  return line.slice(step.length + 1).replace(/[A-Z_]+/g, (word) => values[word] ?? word);
}

/** @param {Testbed} testbed */
async function register(testbed) {
  const readKey = () => testbed.must("etcdctl get services/web --print-value-only");
  for (const [name, keyAfterOutage] of [
    ["register", ""],
    ["register-fixed", "10.0.0.1\n"],
  ]) {
    const program = testbed.startProgram(name);
    await program.printed("registered");
    await delay(8000);
    assert.equal(readKey(), "10.0.0.1\n", "the lease must be renewed");
    await testbed.setFaults([
      { from: "client", to: "*", delayMs: "stall" },
      { from: "*", to: "client", delayMs: "stall" },
    ]);
    await delay(8000);
    await testbed.setFaults([]);
    await delay(20_000);
    assert.equal(readKey(), keyAfterOutage);
    await program.kill();
  }
}

/**
 * Isolates the member that serves the only watch. clientv3 picks that member at random.
 * @param {Testbed} testbed
 * @returns {Promise<Record<string, string>>} The environment with which etcdctl reaches the leader.
 */
async function isolateWatchedMember(testbed) {
  /** @param {import("./testbed.mjs").Member} member */
  const servesWatch = ({ clientUrl }) =>
    /^etcd_debugging_mvcc_watcher_total 1$/m.test(testbed.must(`curl -s ${clientUrl}/metrics`));
  await waitFor("one watch", () => testbed.members.filter(servesWatch).length === 1);
  const watched = testbed.members.find(servesWatch);
  const leader = testbed.members.find((member) => member !== watched);
  assert.ok(watched && leader);
  testbed.makeLeader(leader);
  const others = testbed.members.filter((member) => member !== watched);
  await testbed.setFaults(
    others.flatMap(({ name }) => [
      { from: watched.name, to: name, delayMs: "stall" },
      { from: name, to: watched.name, delayMs: "stall" },
    ]),
  );
  return { ETCDCTL_ENDPOINTS: leader.clientUrl };
}

/** @param {Testbed} testbed */
async function watch(testbed) {
  testbed.must("etcdctl put color red");
  const broken = testbed.startProgram("watch");
  await broken.printed("Get: red");
  testbed.must("etcdctl put color blue");
  await broken.printed("Watch: blue");
  testbed.must("etcdctl put color green", await isolateWatchedMember(testbed));
  await delay(30_000);
  assert.equal(testbed.output("watch"), "Get: red\nWatch: blue\n", "the watch must be silent");
  await testbed.setFaults([]);
  await broken.printed("Watch: green");
  await broken.kill();
  await testbed.waitUntilHealthy();

  const fixed = testbed.startProgram("watch-fixed");
  await fixed.printed("Get: green");
  testbed.must("etcdctl put color pink", await isolateWatchedMember(testbed));
  await fixed.printed("Get: pink");
}

/** @param {Testbed} testbed */
async function connect(testbed) {
  const [first, second] = testbed.members;
  await testbed.startProgram("connect", "red").exited;
  await testbed.kill(first);
  const waiting = testbed.startProgram("connect", "blue");
  await delay(20_000);
  assert.equal(testbed.must("etcdctl get color", { ETCDCTL_ENDPOINTS: second.clientUrl }), "color\nred\n");
  assert.equal(testbed.output("connect"), "New: OK\nPut: OK, red\nNew: OK\n", "Put must still be waiting");
  testbed.start(first);
  await waiting.exited;
  await testbed.kill(first);
  await testbed.startProgram("connect-fixed", "green").exited;
}

/** @param {Testbed} testbed */
async function restore(testbed) {
  const [member] = testbed.members;
  /**
   * @param {string} step
   * @param {string} snapshot
   * @param {string} directory
   */
  const restoreAndBoot = async (step, snapshot, directory) => {
    const cluster = { NAME: member.name, PEER_URL: member.peerUrl, INITIAL_CLUSTER: testbed.initialCluster };
    testbed.must(procedure(step, { ...cluster, SNAPSHOT: snapshot, DATA_DIR: directory, NEW_DATA_DIR: directory }));
    await testbed.killAll();
    member.dataDir = directory;
    await testbed.startAll();
    // Leaves the program time to reconnect.
    await delay(10_000);
  };

  testbed.must("etcdctl put color red; etcdctl snapshot save old.db");
  const broken = testbed.startProgram("restore");
  await broken.printed("Get: red");
  testbed.must("etcdctl put color green; etcdctl put color blue");
  await broken.printed("Watch: blue");
  await restoreAndBoot("restore-single-node/restore", "old.db", "plain");
  testbed.must("etcdctl put color pink");
  await delay(5000);
  await restoreAndBoot("restore/restore", "old.db", "bumped");
  assert.match(testbed.run("timeout 10 etcdctl watch color --rev=5").output, /required revision has been compacted/);
  await broken.kill();

  testbed.must("etcdctl snapshot save new.db; etcdctl put color gray");
  const fixed = testbed.startProgram("restore-fixed");
  await fixed.printed("Get: gray");
  await restoreAndBoot("restore/restore", "new.db", "again");
  testbed.must("etcdctl put color gold");
  await fixed.printed("Watch: gold");
}

/** @param {Testbed} testbed */
async function retry(testbed) {
  const [leader, follower] = testbed.members;
  const readBalance = () => testbed.must("etcdctl get balance --print-value-only");
  testbed.makeLeader(leader);
  testbed.must("etcdctl put balance 100");
  await testbed.startProgram("retry", "order-1").exited;
  assert.equal(readBalance(), "90\n");
  await testbed.setFaults([{ from: leader.name, to: follower.name, delayMs: 700 }]);
  await testbed.startProgram("retry", "order-2").exited;
  assert.equal(readBalance(), "60\n", "each attempt must have been committed");
  await testbed.startProgram("retry-fixed", "order-3").exited;
  assert.equal(readBalance(), "50\n");
  await testbed.setFaults([]);
  await testbed.startProgram("retry-fixed", "order-3").exited;
  assert.equal(readBalance(), "50\n");
}

/** @param {Testbed} testbed */
async function paging(testbed) {
  /**
   * Runs a script between the program's two pages.
   * @param {string} name
   * @param {string} script
   */
  const runWith = async (name, script) => {
    const program = testbed.startProgram(name);
    await delay(1000);
    testbed.must(script);
    await program.exited;
  };
  /**
   * @param {number} alice
   * @param {number} dave
   */
  const transfer = (alice, dave) =>
    `printf '\\nput accounts/alice ${alice}\\nput accounts/dave ${dave}\\n\\n\\n' | etcdctl txn`;

  testbed.must("for name in alice bob carol dave; do etcdctl put accounts/$name 100; done");
  await testbed.startProgram("paging").exited;
  await runWith("paging", transfer(150, 50));
  await runWith("paging-fixed", transfer(200, 0));
  await runWith("paging-fixed", "etcdctl put accounts/erin 0; etcdctl compaction 8");
}

/**
 * Masks the timestamps of Go's log package, and drops clientv3's own JSON log lines.
 * @param {string} output
 */
function normalize(output) {
  return output.replace(/^\{"level":"warn",.*\n/gm, "").replace(/^\d{4}\/\d\d\/\d\d \d\d:\d\d:\d\d /gm, "DATE TIME ");
}

/** @type {Record<string, {run: (testbed: Testbed) => Promise<void>, size?: number, proxyClients?: boolean}>} */
const SCENARIOS = {
  register: { run: register, proxyClients: true },
  watch: { run: watch },
  connect: { run: connect },
  restore: { run: restore, size: 1 },
  retry: { run: retry },
  paging: { run: paging },
};

const [bin, programs, name] = process.argv.slice(2);
const scenario = SCENARIOS[name];
assert.ok(scenario, `no scenario for ${name}`);
const testbed = new Testbed(bin, programs, scenario);
try {
  await testbed.startAll();
  await scenario.run(testbed);
  for (const program of [name, `${name}-fixed`]) {
    writeFileSync(new URL(`${program}.golden`, import.meta.url), normalize(testbed.output(program)));
  }
} finally {
  await testbed.remove();
}
