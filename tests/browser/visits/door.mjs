// The JavaScript API: what docs/javascript-api.md promises, and that the page and
// the native program come to the same state by the same inputs.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { inflateRawSync } from "node:zlib";

import { api } from "../api.mjs";
import { ROOT } from "../browser.mjs";
import { folder } from "../post.mjs";
import { nativeBinary } from "../tools.mjs";
import { Visitor } from "../visitor.mjs";

async function promises(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.pause();
  assert.deepEqual(await visitor.exec("etcdctl put k v"), {
    stdout: "OK\n", stderr: "", exitCode: 0, status: "done",
  });
  const refused = await visitor.exec("etcdctl get");
  assert.deepEqual([refused.stdout, refused.status], ["", "done"]);
  assert.notEqual(refused.exitCode, 0);
  assert.match(refused.stderr, /needs one argument/);
  // A member that has not heard of the put yet would begin its watch before it, as etcd's does.
  await visitor.advance(1_000);
  const watch = await visitor.exec("etcdctl watch k", { shell: "w", endpoint: "127.0.0.1:22379" });
  assert.deepEqual([watch.status, watch.exitCode], ["holding", null]);
  await visitor.exec("etcdctl put k w");
  await visitor.advance(100);
  const output = () => api(visitor.page).output("w");
  assert.equal((await output()).stdout, "PUT\nk\nw\n");
  await api(visitor.page).interrupt("w");
  await visitor.advance(100);
  assert.deepEqual([(await output()).status, (await output()).exitCode], ["done", 130]);
  await visitor.leave();
}

async function pausedWithoutLeader(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.pause();
  await visitor.exec("for n in 1 2 3; do sim kill infra$n; done; sim restart infra1");
  const watch = await visitor.exec("etcdctl watch k", { shell: "w" });
  assert.deepEqual([watch.status, watch.exitCode], ["holding", null]);
  const long = await visitor.exec("echo begun; sleep 3600");
  assert.deepEqual([long.status, long.stdout], ["running", "begun\n"]);
  await visitor.leave();
}

async function state(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.pause();
  await visitor.exec("etcdctl put k v");
  const state = await visitor.state();
  assert.equal(state.members.length, 3);
  for (const part of ["log", "revisions", "leases", "watchers"]) assert.ok(part in state, part);
  const { time } = state;
  await visitor.advance(1_500);
  assert.equal((await visitor.state()).time, time + 1_500_000);
  assert.match(await visitor.hash(), /^[0-9a-f]{16}$/);
  await visitor.leave();
}

/** A cluster that is asked for today is today's, as one of the address is; a script's own stays. */
async function newest(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const version = async (...world) => {
    await api(visitor.page).reset(...world);
    const { stdout } = await visitor.exec("curl -s localhost:2379/version");
    return [(await visitor.state()).members.length, JSON.parse(stdout).etcdserver];
  };
  assert.deepEqual(await version(), [3, "3.7.4"]);
  assert.deepEqual(await version("members=5"), [5, "3.7.4"]);
  assert.deepEqual(await version("release=3.5 members=1"), [1, "3.5.1"]);
  await visitor.leave();
}

/** One script, told to the page and to the native program: the same hash, to the last bit. */
async function sameAsNative(browser, base) {
  const native = nativeBinary("etcdscope");
  const script = join(ROOT, "tests/scripts/hash.txt");
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.pause();
  for (const line of readFileSync(script, "utf8").split("\n")) {
    if (!line || line.startsWith("#")) continue;
    // `at MS line`: the line is entered at that virtual time.
    const [, ms, command] = /^at (\d+) (.*)$/.exec(line) ?? assert.fail(`not a line: ${line}`);
    const { time } = await visitor.state();
    assert.ok(time <= ms * 1000, `the page is already at ${time} µs`);
    await visitor.advance(ms - time / 1000);
    if (command !== "end") await visitor.exec(command);
  }
  const link = await api(visitor.page).link();
  const saved = inflateRawSync(Buffer.from(link.replace(/.*#v1,/, ""), "base64url")).toString();
  assert.doesNotMatch(saved, /cuts=drop/);
  const file = join(folder({ "saved.txt": saved.replace(/^hash .*\n?/m, "") }), "saved.txt");
  assert.equal(await visitor.hash(), execFileSync(native, ["hash", file], { encoding: "utf8" }).trim());
  await visitor.leave();
}

export const visits = [
  ["exec, output, interrupt", promises],
  ["exec resolves while paused without a leader", pausedWithoutLeader, { full: true }],
  ["state, advance, hash", state, { full: true, replay: true }],
  ["a new cluster is of today's release", newest, { full: true }],
  ["the same script, the same hash, in the page and natively", sameAsNative, { replay: true }],
];
