// Configures the browser tests (docs/testing.md). TEST_TIER=full adds the tests tagged @full.

import { join } from "node:path";

import { defineConfig } from "@playwright/test";

import { ROOT, TARGET } from "./scripts/assembler/paths.mjs";

const isFullTier = process.env.TEST_TIER === "full";
const otherTier = isFullTier ? [] : [/@full/];

export default defineConfig({
  testDir: join(ROOT, "tests/browser"),
  testMatch: "*.spec.mjs",
  outputDir: join(TARGET, "playwright"),
  globalSetup: join(ROOT, "tests/browser/playwright/global-setup.mjs"),
  reporter: [["list"], [join(ROOT, "tests/browser/playwright/summary-reporter.mjs")]],
  // Tests send functions to the page as source text, so Babel must not rewrite them.
  build: { external: ["**/*"] },
  forbidOnly: process.env.CI === "true",
  fullyParallel: true,
  // Pages spend much of their time waiting for their own clocks, so it takes three to fill two cores.
  // The full tier's walks through whole lessons wait even more.
  workers: isFullTier ? 4 : 3,
  // The longest tests of the full tier take several minutes on a slow machine.
  timeout: isFullTier ? 900_000 : 360_000,
  expect: { timeout: 60_000 },
  use: { actionTimeout: 60_000, navigationTimeout: 60_000, trace: "on-first-retry" },
  projects: [
    // The full tier decides what is published, so it retries nothing.
    { name: "app", grepInvert: [/@replay/, ...otherTier], retries: isFullTier ? 0 : 1 },
    // These tests check determinism, so an intermittent failure is exactly the bug that they look for.
    { name: "replay", grep: /@replay/, grepInvert: otherTier, retries: 0 },
  ],
});
