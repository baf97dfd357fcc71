// Runs the tests in visits/ against dist/ in headless Chromium. `scripts/test browser` builds what
// they need.
//
//   node tests/browser/run.mjs                      the default tier; with TEST_TIER=full, all tests
//   node tests/browser/run.mjs PART-OF-A-NAME...    the matching tests of both tiers
//   node tests/browser/run.mjs --list               the name and tier of every test

import { readdirSync } from "node:fs";

import { launch, serveDist } from "./browser.mjs";
import { report, runTests } from "./runner.mjs";

// Playwright handles SIGTERM by closing the browser, and would let the run continue.
process.once("SIGTERM", () => process.exit(143));

const wanted = process.argv.slice(2);
const all = [];
for (const file of readdirSync(new URL("visits", import.meta.url)).sort()) {
  if (!file.endsWith(".mjs")) continue;
  const { visits } = await import(`./visits/${file}`);
  // Each file covers one feature, and the default tier tests every feature.
  if (visits.every(([, , options]) => options?.full)) throw new Error(`${file} has no test in the default tier`);
  all.push(...visits);
}

if (wanted[0] === "--list") {
  for (const [name, , options] of all) console.log(`${options?.full ? "full   " : "default"} ${name}`);
} else {
  const isChosen = ([name, , options]) =>
    wanted.length ? wanted.some((it) => name.includes(it)) : process.env.TEST_TIER === "full" || !options?.full;
  const server = await serveDist();
  const { text, ok } = report(await runTests(all.filter(isChosen), { launch, url: server.url }));
  server.close();
  // A failed test may have left a server open, which would keep Node.js running.
  process.stdout.write(`${text}\n`, () => process.exit(ok ? 0 : 1));
}
