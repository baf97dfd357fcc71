// Bundles the app's CSS with Lightning CSS, lowers it for the oldest supported browsers, and adds the fonts.

import { writeFileSync } from "node:fs";
import { join } from "node:path";

import { browserslistToTargets, bundle as bundleCss } from "lightningcss";

import { OLDEST_BROWSERS } from "./browsers.mjs";
import { writeFonts } from "./fonts.mjs";
import { ROOT } from "./paths.mjs";

/** Entry points in style, by the name of their output. */
const STYLE_SHEETS = { "style.css": "index.css", "site.css": "site-index.css" };

/** @param {import("./cache.mjs").Job} job */
export default function writeStyles({ output, options: { minify } }) {
  const targets = browserslistToTargets(OLDEST_BROWSERS.map((browser) => browser.join(" ")));
  for (const [name, source] of Object.entries(STYLE_SHEETS)) {
    const { code, warnings } = bundleCss({ filename: join(ROOT, "style", source), minify, targets });
    for (const { message, loc } of warnings) console.warn(`${loc.filename}:${loc.line}: ${message}`);
    writeFileSync(join(output, name), code);
  }
  writeFonts(output);
}
