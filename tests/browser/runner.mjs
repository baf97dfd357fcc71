// Runs browser tests on several workers, retries failures once, and reports the result.
//
// A test that passes only on retry is reported as flaky. A replay test is never retried: it compares
// state hashes or replays a link, so an intermittent failure is exactly the bug it looks for.

import assert from "node:assert/strict";
import { AsyncLocalStorage } from "node:async_hooks";

/**
 * @typedef {object} Options
 * @property {boolean} [full] Only `scripts/test full` runs this test.
 * @property {boolean} [replay] The test checks determinism, so it is never retried.
 * @typedef {[name: string, body: (browser: any, url: string) => Promise<void>, options?: Options]} Test
 * @typedef {{ passed: string[], flaky: string[], failed: string[], skipped: string[] }} Results
 */

/** Pages spend much of their time waiting for their own clocks, so it takes three to fill two cores. */
const WORKERS = 3;

/** Playwright never times out `page.evaluate`, so without a limit one stuck page would stall the run. */
const TEST_TIMEOUT_MS = 360_000;

/** The options of the test that the calling code belongs to. */
const currentOptions = new AsyncLocalStorage();

class Skipped extends Error {}

/**
 * Waits for a promise, and returns whether it settled in time.
 * @param {Promise<unknown>} promise
 * @param {number} ms
 * @returns {Promise<boolean>}
 */
function settlesWithin(promise, ms) {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, ms, false);
    Promise.allSettled([promise]).then(() => {
      clearTimeout(timer);
      resolve(true);
    });
  });
}

/**
 * Ends the current test and counts it as skipped.
 * @param {string} reason
 * @returns {never}
 */
export function skip(reason) {
  throw new Skipped(reason);
}

/** Fails a test that reads the state hash without being marked as a replay test. */
export function assertReplayTest() {
  const options = currentOptions.getStore();
  // Scripts that run outside this runner have no options and no retries.
  assert.ok(!options || options.replay, "this test reads the state hash: mark it { replay: true }");
}

/**
 * Runs the tests. Each worker has its own browser, so that tests do not steal each other's focus.
 * @param {Test[]} tests
 * @param {{ launch: () => Promise<any>, url: string, log?: (line: string) => void, timeoutMs?: number }} environment
 * @returns {Promise<Results>}
 */
export async function runTests(tests, { launch, url, log = console.log, timeoutMs = TEST_TIMEOUT_MS }) {
  /** @type {Results} */
  const results = { passed: [], flaky: [], failed: [], skipped: [] };

  const closeTimeoutMs = timeoutMs / 10;

  /** Takes tests from the queue until it is empty, and returns those that failed. */
  async function drain(queue, successes) {
    const failures = [];
    let browser = await launch();
    for (let test = queue.shift(); test; test = queue.shift()) {
      const [name, body, options = {}] = test;
      // A crashed browser fails one test, not all that follow.
      if (!browser?.isConnected()) browser = await launch();
      const start = Date.now();
      const elapsed = () => `(${((Date.now() - start) / 1000).toFixed(1)} s)`;
      try {
        const running = currentOptions.run(options, body, browser, url);
        if (!(await settlesWithin(running, timeoutMs))) {
          // Closing the browser rejects the call that is stuck, and its stack says which one it is.
          let stuckCall = "";
          const rejected = running.catch((error) => (stuckCall = error.stack));
          await settlesWithin(Promise.allSettled([browser.close(), rejected]), closeTimeoutMs);
          browser = undefined;
          throw new Error(`the test did not finish within ${timeoutMs / 1000} s\n${stuckCall}`);
        }
        await running;
        successes.push(name);
        log(`ok      ${name} ${elapsed()}`);
      } catch (error) {
        if (error instanceof Skipped) {
          results.skipped.push(name);
          log(`skipped ${name}: ${error.message}`);
        } else {
          failures.push(test);
          log(`FAILED  ${name} ${elapsed()}\n${error.stack}\n`);
        }
      }
      // A page left open would keep simulating and slow down the tests that follow.
      const closing = Promise.all(browser?.contexts().map((context) => context.close()) ?? []);
      if (!(await settlesWithin(closing, closeTimeoutMs))) browser = undefined;
    }
    await settlesWithin(browser?.close(), closeTimeoutMs);
    return failures;
  }

  const queue = [...tests];
  const workers = Array.from({ length: WORKERS }, () => drain(queue, results.passed));
  const failures = (await Promise.all(workers)).flat();
  const final = failures.filter(([, , options]) => options?.replay);
  const retries = failures.filter((test) => !final.includes(test));
  if (retries.length) {
    log(`retrying ${retries.length} failed tests one at a time`);
    final.push(...(await drain(retries, results.flaky)));
  }
  results.failed = final.map(([name]) => name);
  return results;
}

/**
 * Formats the results as the lines that `scripts/test` reads. A run without tests is a failure.
 * @param {Results} results
 * @returns {{ text: string, ok: boolean }}
 */
export function report({ passed, flaky, failed, skipped }) {
  const lines = [
    ...skipped.map((name) => `skipped: ${name}`),
    ...flaky.map((name) => `flaky: ${name}`),
    ...failed.map((name) => `failed: ${name}`),
    `${passed.length} passed, ${failed.length} failed, ${flaky.length} flaky, ${skipped.length} skipped`,
  ];
  return { text: lines.join("\n"), ok: failed.length === 0 && passed.length + flaky.length > 0 };
}
