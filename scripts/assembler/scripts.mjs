// Bundles the app's JavaScript with esbuild, and lowers it for the oldest supported browsers.
// A bundle needs one request, and also runs from a disk or a blob URL, where imports fail.

import { copyFileSync, statSync } from "node:fs";
import { basename, join } from "node:path";

import { build } from "esbuild";

import { OLDEST_BROWSERS } from "./browsers.mjs";
import { ROOT } from "./paths.mjs";
import { tokenPlugin } from "./token-values.mjs";

/** Every post that uses etcdscope waits for etcd-scope.js. */
const MAX_ELEMENT_BYTES = 9100;

/** Entry points in src/web/ui/src, by the name of their output. */
const CLASSIC_SCRIPTS = {
  boot: "boot.js",
  choice: "choice.js",
  "etcd-scope": "embed/etcd-scope.js",
  blocks: "embed/blocks.js",
  figure: "picture/blocked-figure.js",
  site: "around/site.js",
};
const MODULES = { frame: "embed/frame.js", pictures: "picture/index.js" };
/** The files in src/web that are published unchanged. */
const COPIES = [
  "ui/src/around/app.webmanifest",
  "ui/src/around/icon.png",
  "ui/src/embed/confine.js",
  "ui/src/faithful/faithful.html",
  "ui/src/fetch.js",
  "ui/src/worker.js",
  "viewer/src/view.js",
];

/** @param {import("./cache.mjs").Job} job */
export default async function writeScripts({ output, options: { minify } }) {
  /** @param {import("esbuild").BuildOptions} options */
  const bundle = (options) =>
    build({
      absWorkingDir: join(ROOT, "src/web/ui/src"),
      outdir: output,
      bundle: true,
      minify,
      target: OLDEST_BROWSERS.map((browser) => browser.join("")),
      plugins: [tokenPlugin],
      logLevel: "warning",
      ...options,
    });
  await Promise.all([
    bundle({ entryPoints: CLASSIC_SCRIPTS, format: "iife", banner: { js: '"use strict";' } }),
    bundle({ entryPoints: { editor: "editor/index.js" }, format: "esm", minify: true }),
    // An exported figure contains the source of `playFigure`, which should stay readable.
    bundle({ entryPoints: MODULES, format: "esm", minify: false }),
  ]);
  for (const file of COPIES) copyFileSync(join(ROOT, "src/web", file), join(output, basename(file)));
  const { size } = statSync(join(output, "etcd-scope.js"));
  if (minify && size > MAX_ELEMENT_BYTES) {
    throw new Error(`etcd-scope.js has ${size} bytes, and the limit is ${MAX_ELEMENT_BYTES}`);
  }
}
