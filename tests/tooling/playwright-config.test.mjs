// Which browser tests are retried, and how a run is summarized. These run Playwright Test with the project's
// configuration on specs that need no browser.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { symlinkSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { ROOT, sandbox } from "./sandbox.mjs";

const SPEC = `
import { test } from "@playwright/test";
import { assertReplayTest, skip } from "${ROOT}tests/browser/playwright/test-info.mjs";
const failsOnce = () => test.expect(test.info().retry).toBe(1);
test("intermittent", failsOnce);
test("intermittent replay", { tag: "@replay" }, failsOnce);
test("tagged hash", { tag: "@replay" }, assertReplayTest);
test("untagged hash", assertReplayTest);
test("slow", { tag: "@full" }, () => {});
test("every combination", { tag: "@matrix" }, () => {});
test("unavailable", () => skip("no tool"));
`;

const SETUP = `
import { test } from "@playwright/test";
for (const kind of ["plain", "published"]) test(kind + " build", () => console.log("built: " + kind));
`;

function summaryOf(context, tier, { spec = SPEC, args = [] } = {}) {
  const root = sandbox(context, {
    "a.spec.mjs": spec,
    "build.setup.mjs": SETUP,
    "playwright.config.mjs": `import config from "${ROOT}playwright.config.mjs";
      export default { ...config, testDir: ".", outputDir: "out", globalSetup: undefined, workers: 1, use: {} };`,
  });
  symlinkSync(join(ROOT, "node_modules"), join(root, "node_modules"));
  const { status, stdout } = spawnSync(join(ROOT, "node_modules/.bin/playwright"), ["test", ...args], {
    cwd: root,
    encoding: "utf8",
    env: { PATH: process.env.PATH, TEST_TIER: tier },
  });
  return { status, lines: stdout.match(/^((skipped|flaky|failed|built): .*|\d+ passed, .*)$/gm) };
}

test("the default tier retries a test once, unless it compares hashes", (context) => {
  assert.deepEqual(summaryOf(context, "default"), {
    status: 1,
    lines: [
      "built: plain",
      "built: published",
      "skipped: unavailable",
      "flaky: intermittent",
      "failed: untagged hash",
      "failed: intermittent replay",
      "1 passed, 2 failed, 1 flaky, 1 skipped",
    ],
  });
});

test("the full tier retries nothing, and adds the slow tests", (context) => {
  assert.equal(summaryOf(context, "full").lines.at(-1), "2 passed, 3 failed, 0 flaky, 1 skipped");
});

test("a test gets only the build that it needs", (context) => {
  const spec = `import { test } from "@playwright/test";
    test("ordinary", () => {});
    test("offline", { tag: ["@published", "@matrix"] }, () => {});`;
  const passed = "1 passed, 0 failed, 0 flaky, 0 skipped";
  assert.deepEqual(summaryOf(context, "default", { spec, args: ["-g", "ordinary"] }).lines, ["built: plain", passed]);
  assert.deepEqual(summaryOf(context, "matrices", { spec, args: ["-g", "@matrix"] }).lines, [
    "built: published",
    passed,
  ]);
});
