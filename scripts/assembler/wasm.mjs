// Turns a compiled bundle into a module for the browser, with wasm-bindgen and wasm-opt.

import { execFileSync } from "node:child_process";
import { join } from "node:path";

const WASM_OPT_PASSES = ["-Oz", "--low-memory-unused", "--flatten", "--rereloop", "-Oz", "--reorder-functions-by-name"];

/** Writes BUNDLE.js and BUNDLE_bg.wasm. @param {import("./cache.mjs").Job} job */
export default function writeBundle({ output, inputs, options: { bundle, isSplit } }) {
  // wasm-opt orders functions by name, and the splitter selects them by name.
  const keepNames = isSplit ? ["--keep-names"] : [];
  execFileSync(join(inputs.tools, "bindgen"), [join(inputs.compile, `${bundle}.wasm`), output, ...keepNames]);
  if (!isSplit) return;
  const file = join(output, `${bundle}_bg.wasm`);
  const debugInfo = bundle === "etcdscope" ? ["--debuginfo"] : [];
  execFileSync("wasm-opt", [...WASM_OPT_PASSES, ...debugInfo, file, "--output", file]);
}
