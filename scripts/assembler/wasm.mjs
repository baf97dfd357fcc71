// Turns the compiled bundles into modules for the browser, with wasm-bindgen and wasm-opt.

import { execFile } from "node:child_process";
import { cpSync, renameSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";

import { TARGET, TOOLS } from "./paths.mjs";

const APP = "etcdscope";
const BUNDLES = [APP, "judge", "gorun", "viewer"];
const WASM_OPT_PASSES = ["-Oz", "--low-memory-unused", "--flatten", "--rereloop", "-Oz", "--reorder-functions-by-name"];

const run = promisify(execFile);
/** @param {string} path */
const modifiedAt = (path) => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;

/**
 * Returns a directory with the bundle's module and JavaScript glue. The result is cached, because an edit
 * usually leaves most bundles unchanged.
 * @param {string} name @param {import("./kinds.mjs").Kind} kind
 */
async function prepareBundle(name, { profile, isSplit }) {
  const compiled = join(TARGET, "wasm32-unknown-unknown", profile);
  const [module, cached, bindgen] = [
    join(compiled, `${name}.wasm`),
    join(compiled, "bindgen", name),
    join(TOOLS, "bindgen"),
  ];
  const inputs = [module, bindgen, fileURLToPath(import.meta.url)];
  if (inputs.every((input) => modifiedAt(input) < modifiedAt(cached))) return cached;

  const part = `${cached}.part`;
  for (const directory of [cached, part]) rmSync(directory, { recursive: true, force: true });
  // wasm-opt orders functions by name, and the splitter selects them by name.
  await run(bindgen, [module, part, ...(isSplit ? ["--keep-names"] : [])]);
  if (isSplit) {
    const file = join(part, `${name}_bg.wasm`);
    await run("wasm-opt", [...WASM_OPT_PASSES, ...(name === APP ? ["--debuginfo"] : []), file, "--output", file]);
  }
  renameSync(part, cached);
  return cached;
}

/** Writes NAME.js and NAME_bg.wasm for each bundle. @param {string} output @param {import("./kinds.mjs").Kind} kind */
export async function writeBundles(output, kind) {
  const directories = await Promise.all(BUNDLES.map((name) => prepareBundle(name, kind)));
  for (const directory of directories) cpSync(directory, output, { recursive: true });
}
