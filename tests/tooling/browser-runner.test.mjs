// The browser test runner reports flaky tests and never retries replay tests.

import assert from "node:assert/strict";
import { test } from "node:test";

import { assertReplayTest, report, runTests, skip } from "../browser/runner.mjs";

const launch = async () => ({ contexts: () => [], isConnected: () => true, close() {} });
const run = (tests) => runTests(tests, { launch, url: "", log() {} });

function failsOnce() {
  let calls = 0;
  return async () => assert.notEqual(++calls, 1);
}

test("each test is reported as passed, flaky, failed or skipped", async () => {
  const results = await run([
    ["good", async () => {}],
    ["intermittent", failsOnce()],
    ["broken", async () => assert.fail()],
    ["unavailable", async () => skip("no tool")],
  ]);
  assert.deepEqual(report(results), {
    ok: false,
    text: "skipped: unavailable\nflaky: intermittent\nfailed: broken\n1 passed, 1 failed, 1 flaky, 1 skipped",
  });
});

test("a replay test that fails once has failed", async () => {
  const { failed, flaky } = await run([["replay", failsOnce(), { replay: true }]]);
  assert.deepEqual({ failed, flaky }, { failed: ["replay"], flaky: [] });
});

test("only a replay test may read the state hash", async () => {
  const readsHash = async () => assertReplayTest();
  const { passed, failed } = await run([
    ["marked", readsHash, { replay: true }],
    ["unmarked", readsHash],
  ]);
  assert.deepEqual({ passed, failed }, { passed: ["marked"], failed: ["unmarked"] });
});

test("a run in which no test ran is a failure", async () => {
  assert.equal(report(await run([])).ok, false);
  assert.equal(report(await run([["unavailable", async () => skip("no tool")]])).ok, false);
});

test("a test that never finishes fails, and the others still run", async () => {
  const stuck = ["a", "b", "c"].map((name) => [name, () => new Promise(() => {})]);
  const { passed, failed } = await runTests([...stuck, ["good", async () => {}]], { launch, url: "", log() {}, timeoutMs: 20 });
  assert.deepEqual({ passed, failed }, { passed: ["good"], failed: ["a", "b", "c"] });
});
