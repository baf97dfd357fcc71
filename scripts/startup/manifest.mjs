// Tells index.html about the partial wasm modules that split.mjs wrote, and enforces their budgets.

import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";

/**
 * Moves modules.json into the page, and returns the page. Throws if an entry exceeds its budget.
 * @param {string} dist @param {string} page
 * @param {string[]} shared The styles and scripts that every entry downloads.
 * @param {Record<string, number>} budgets In kB, by starter.
 */
export function addManifest(dist, page, shared, budgets) {
  const path = join(dist, "modules.json");
  const text = readFileSync(path, "utf8");
  const { decoder, sizes } = JSON.parse(text);
  // choice.js preloads the module that suits the URL instead of the complete one.
  const result = page
    .replace("<html", `<html data-modules='${text}'`)
    .replace(
      /<link[^>]*id="?engine[^>]*>/,
      (link) => `<link rel="modulepreload" href="./${decoder}">${link.replace(/rel="?preload"?/, "")}`,
    );
  const contents = [result, ...[...shared, decoder].map((file) => readFileSync(join(dist, file)))];
  const sharedBytes = contents.reduce((sum, content) => sum + gzipSync(content).length, 0);
  for (const [starter, budget] of Object.entries(budgets)) {
    const kilobytes = Math.ceil((sharedBytes + sizes[`_${starter}_bg.wasm.xz`]) / 1000);
    const summary = `the entry "${starter}" downloads ${kilobytes} kB, and its budget is ${budget} kB`;
    if (!(kilobytes <= budget)) throw new Error(`${summary} (scripts/startup/scenarios.mjs)`);
    console.log(summary);
  }
  rmSync(path);
  return result;
}
