// Publishes the fonts that style/tokens.css names, from their npm packages.

import { copyFileSync, mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

import { ROOT } from "./paths.mjs";

const FAMILIES = ["inter", "jetbrains-mono"];

/** @param {string} output */
export function writeFonts(output) {
  mkdirSync(join(output, "fonts"), { recursive: true });
  for (const family of FAMILIES) {
    const source = join(ROOT, "node_modules/@fontsource-variable", family);
    const file = `${family}-latin-wght-normal.woff2`;
    copyFileSync(join(source, "files", file), join(output, "fonts", file));
    copyFileSync(join(source, "LICENSE"), join(output, "fonts", `${family}-LICENSE.txt`));
  }
}

/** Returns a built style sheet with its fonts as data URLs. @param {string} dist @param {string} sheet */
export function readWithInlineFonts(dist, sheet) {
  return readFileSync(join(dist, sheet), "utf8").replace(
    /fonts\/[\w-]+\.woff2/g,
    (file) => `data:font/woff2;base64,${readFileSync(join(dist, file), "base64")}`,
  );
}
