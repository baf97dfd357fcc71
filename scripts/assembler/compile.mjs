// Compiles the app's bundles to wasm.

import { copyFileSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";

import { ROOT, TARGET } from "./paths.mjs";
import { runWithSetup } from "./setup.mjs";
import { listFiles } from "./sources.mjs";

/**
 * Copies a binary that Cargo has built. Fails if Cargo read a file that the stage does not list, because a change to
 * that file would go unnoticed.
 * @param {string} directory @param {string} file @param {import("./cache.mjs").Job} job
 */
export function takeBinary(directory, file, { output, sources }) {
  const depInfo = readFileSync(join(directory, file.replace(/(\.wasm)?$/, ".d")), "utf8");
  const [, ...paths] = depInfo.trim().split(/(?<!\\) /);
  const unlisted = paths
    .map((path) => path.replaceAll("\\ ", " "))
    .filter((path) => path.startsWith(ROOT) && !path.startsWith(TARGET))
    .flatMap((path) => listFiles(ROOT, relative(ROOT, path)))
    .filter((path) => !sources.includes(path));
  if (unlisted.length) throw new Error(`${file} includes ${unlisted}. List that in scripts/assembler/stages.mjs.`);
  copyFileSync(join(directory, file), join(output, file));
}

/** @param {import("./cache.mjs").Job} job */
export default function compileApp(job) {
  const { profile, bundles } = job.options;
  // This bundle's file name is published, so it differs from its package's name.
  const packages = bundles.map((/** @type {string} */ bundle) => (bundle === "judge" ? "check-worker" : bundle));
  runWithSetup('compile_app "$@"', profile, ...packages);
  const directory = join(TARGET, "wasm32-unknown-unknown", profile);
  for (const bundle of bundles) takeBinary(directory, `${bundle}.wasm`, job);
  // src/build.rs makes the linker write this for the splitter.
  if (profile === "page") copyFileSync(join(directory, "etcdscope.map"), join(job.output, "etcdscope.map"));
}
