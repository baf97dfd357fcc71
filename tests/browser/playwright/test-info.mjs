// What a helper can ask of the test that is running.

import assert from "node:assert/strict";

import { test } from "@playwright/test";

/** Ends the current test and counts it as skipped. */
export function skip(reason) {
  test.skip(true, reason);
}

/** Returns the result of `work`, whose time does not count toward the current test's timeout. */
export function withoutTimeout(work) {
  if (process.env.TEST_WORKER_INDEX === undefined) return work();
  const [info, start] = [test.info(), Date.now()];
  const { timeout } = info;
  info.setTimeout(0);
  try {
    return work();
  } finally {
    info.setTimeout(timeout && timeout + Date.now() - start);
  }
}

/** Fails a test that reads the state hash without being marked as a replay test. */
export function assertReplayTest() {
  // Scripts that run outside Playwright Test have no tags and no retries.
  if (process.env.TEST_WORKER_INDEX === undefined) return;
  assert.ok(test.info().tags.includes("@replay"), "this test reads the state hash: tag it @replay");
}
