// Bundles the app's JavaScript and CSS with esbuild. A bundle needs one request, and also runs from a disk or a
// blob URL, where imports fail.

import { statSync } from "node:fs";
import { join } from "node:path";

import { build } from "esbuild";

import { ROOT } from "./paths.mjs";

/** Every post that uses etcdscope waits for etcd-scope.js. */
const MAX_ELEMENT_BYTES = 6000;

/** Entry points in src/web/ui/src, by the name of their output. */
const CLASSIC_SCRIPTS = {
  boot: "boot.js",
  choice: "choice.js",
  "etcd-scope": "embed/etcd-scope.js",
  blocks: "embed/blocks.js",
  site: "around/site.js",
};
const MODULES = { frame: "embed/frame.js", pictures: "picture/index.js" };

/** @param {string} output @param {boolean} minify */
export async function writeScriptsAndStyles(output, minify) {
  /** @param {string} directory @param {import("esbuild").BuildOptions} options */
  const bundle = (directory, options) =>
    build({
      absWorkingDir: join(ROOT, directory),
      outdir: output,
      bundle: true,
      minify,
      logLevel: "warning",
      ...options,
    });
  await Promise.all([
    bundle("src/web/ui/src", { entryPoints: CLASSIC_SCRIPTS, format: "iife", banner: { js: '"use strict";' } }),
    // An exported figure contains the source of `playFigure`, which should stay readable.
    bundle("src/web/ui/src", { entryPoints: MODULES, format: "esm", minify: false }),
    bundle("style", { entryPoints: { style: "index.css", site: "site-index.css" } }),
  ]);
  const { size } = statSync(join(output, "etcd-scope.js"));
  if (minify && size > MAX_ELEMENT_BYTES) {
    throw new Error(`etcd-scope.js has ${size} bytes, and the limit is ${MAX_ELEMENT_BYTES}`);
  }
}
