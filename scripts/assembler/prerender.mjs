// Renders the app's first screens, which publish.mjs puts into index.html.

import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { pictures } from "./first.mjs";

/** Writes screens.json. @param {import("./cache.mjs").Job} job */
export default async function prerender({ output, inputs }) {
  const directory = mkdtempSync(join(tmpdir(), "etcdscope-prerender-"));
  try {
    cpSync(inputs.etcdscope, directory, { recursive: true });
    // Node.js needs this to import the glue as an ES module.
    writeFileSync(join(directory, "package.json"), '{"type": "module"}');
    writeFileSync(join(output, "screens.json"), JSON.stringify(await pictures(directory, "etcdscope.js")));
  } finally {
    rmSync(directory, { recursive: true });
  }
}
