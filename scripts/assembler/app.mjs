// Combines the results of the stages that write the app's files into a directory that a browser can open.

import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { ROOT } from "./paths.mjs";

const PARTS = ["etcdscope", "judge", "gorun", "viewer", "scripts", "styles", "site"];

/** @param {import("./cache.mjs").Job["inputs"]} inputs @param {string} directory */
export function copyApp(inputs, directory) {
  for (const part of PARTS) cpSync(inputs[part], directory, { recursive: true });
  const page = readFileSync(join(ROOT, "index.html"), "utf8").replace(/^ *(<!--.*-->|<link data-trunk.*>)\n/gm, "");
  writeFileSync(join(directory, "index.html"), page);
}

/**
 * Calls `use` with a temporary copy of the app.
 * @param {import("./cache.mjs").Job["inputs"]} inputs @param {(directory: string) => Promise<void>} use
 */
export async function withApp(inputs, use) {
  const directory = mkdtempSync(join(tmpdir(), "etcdscope-app-"));
  try {
    copyApp(inputs, directory);
    await use(directory);
  } finally {
    rmSync(directory, { recursive: true });
  }
}
