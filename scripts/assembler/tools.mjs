// Compiles the build tools of scripts/Cargo.toml.

import { join } from "node:path";

import { takeBinary } from "./compile.mjs";
import { TARGET } from "./paths.mjs";
import { runWithSetup } from "./setup.mjs";

/** @param {import("./cache.mjs").Job} job */
export default function compileTools(job) {
  // The app takes longer to compile, so the tools get the cores that it leaves idle.
  runWithSetup("make_tools nice -n 10");
  for (const tool of ["bindgen", "site-generator", "splitter"]) takeBinary(join(TARGET, "tools/debug"), tool, job);
}
