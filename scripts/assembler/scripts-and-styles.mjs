// Bundles the app's JavaScript with esbuild and its CSS with Lightning CSS, and lowers both for the oldest supported
// browsers. A bundle needs one request, and also runs from a disk or a blob URL, where imports fail.

import { statSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { build } from "esbuild";
import { browserslistToTargets, bundle as bundleCss } from "lightningcss";

import { OLDEST_BROWSERS } from "./browsers.mjs";
import { writeFonts } from "./fonts.mjs";
import { ROOT } from "./paths.mjs";
import { tokenPlugin } from "./token-values.mjs";

/** Every post that uses etcdscope waits for etcd-scope.js. */
const MAX_ELEMENT_BYTES = 9000;

/** Entry points in src/web/ui/src, by the name of their output. */
const CLASSIC_SCRIPTS = {
  boot: "boot.js",
  choice: "choice.js",
  "etcd-scope": "embed/etcd-scope.js",
  blocks: "embed/blocks.js",
  site: "around/site.js",
};
const MODULES = { frame: "embed/frame.js", pictures: "picture/index.js" };
/** Entry points in style, by the name of their output. */
const STYLE_SHEETS = { "style.css": "index.css", "site.css": "site-index.css" };

/** @param {string} output @param {boolean} minify */
function writeStyleSheets(output, minify) {
  const targets = browserslistToTargets(OLDEST_BROWSERS.map((browser) => browser.join(" ")));
  for (const [name, source] of Object.entries(STYLE_SHEETS)) {
    const { code, warnings } = bundleCss({ filename: join(ROOT, "style", source), minify, targets });
    for (const { message, loc } of warnings) console.warn(`${loc.filename}:${loc.line}: ${message}`);
    writeFileSync(join(output, name), code);
  }
}

/** @param {string} output @param {boolean} minify */
export async function writeScriptsAndStyles(output, minify) {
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
    // An exported figure contains the source of `playFigure`, which should stay readable.
    bundle({ entryPoints: MODULES, format: "esm", minify: false }),
  ]);
  writeStyleSheets(output, minify);
  writeFonts(output);
  const { size } = statSync(join(output, "etcd-scope.js"));
  if (minify && size > MAX_ELEMENT_BYTES) {
    throw new Error(`etcd-scope.js has ${size} bytes, and the limit is ${MAX_ELEMENT_BYTES}`);
  }
}
