// Moves the files that the app loads on demand into a directory that is named after their hash.
// src/web/ui/src/loading/parts.js loads them from there.

import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, renameSync } from "node:fs";
import { dirname, join } from "node:path";

const CODE = /^(confine|editor|fetch|frame|gorun|judge|pictures|view|viewer|worker)(\.js|_bg\.wasm)$/;
const DATA = /^(lessons|errors)\/.*\.(story|txt|gz)$/;

/** Returns the directory's name. @param {string} dist @param {string[]} files All files in `dist`, sorted. */
export function moveParts(dist, files) {
  const parts = files.filter((file) => CODE.test(file) || DATA.test(file));
  const hash = createHash("sha256");
  for (const file of parts) hash.update(`${file}\0`).update(readFileSync(join(dist, file)));
  const directory = `parts-${hash.digest("hex").slice(0, 16)}`;
  for (const file of parts) {
    mkdirSync(dirname(join(dist, directory, file)), { recursive: true });
    renameSync(join(dist, file), join(dist, directory, file));
  }
  return directory;
}

/** Returns the directory of a built page's parts, with a trailing slash, or nothing. @param {string} page */
export const partsPrefix = (page) => /data-parts="([^"]+)"/.exec(page)?.[1].concat("/") ?? "";
