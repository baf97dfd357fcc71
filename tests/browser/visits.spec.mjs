// Registers the tests in visits/ with Playwright Test. Each file there exports `[name, body, options]` entries.
// Each option is a tag. A file can also export `sharedOptions` for all of its tests.

import { readdirSync } from "node:fs";

import { test } from "./playwright/fixtures.mjs";

const files = readdirSync(new URL("visits", import.meta.url)).filter((file) => file.endsWith(".mjs"));
for (const file of files.sort()) {
  const { visits, sharedOptions } = await import(`./visits/${file}`);
  // Each file covers one feature, and the default tier tests every feature.
  if (visits.every(([, , options]) => options?.full || options?.matrix))
    throw new Error(`${file} has no test in the default tier`);
  test.describe(`visits/${file}`, () => {
    for (const [name, body, ownOptions] of visits) {
      const options = { ...sharedOptions, ...ownOptions };
      const tag = Object.keys(options)
        .filter((option) => options[option])
        .map((option) => `@${option}`);
      test(name, { tag }, ({ browser, appUrl }) => body(browser, appUrl));
    }
  });
}
