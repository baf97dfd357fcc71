// Registers the tests in visits/ with Playwright Test. Each file there exports `[name, body, options]` entries.

import { readdirSync } from "node:fs";

import { test } from "./playwright/fixtures.mjs";

const files = readdirSync(new URL("visits", import.meta.url)).filter((file) => file.endsWith(".mjs"));
for (const file of files.sort()) {
  const { visits } = await import(`./visits/${file}`);
  // Each file covers one feature, and the default tier tests every feature.
  if (visits.every(([, , options]) => options?.full)) throw new Error(`${file} has no test in the default tier`);
  test.describe(`visits/${file}`, () => {
    for (const [name, body, options = {}] of visits) {
      const tag = ["full", "replay"].filter((option) => options[option]).map((option) => `@${option}`);
      test(name, { tag }, ({ browser, appUrl }) => body(browser, appUrl));
    }
  });
}
