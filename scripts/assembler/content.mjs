// Writes the files that are neither code nor styles: the lessons, the articles and the manual.

import { execFile } from "node:child_process";
import { copyFileSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { promisify } from "node:util";

import { ROOT } from "./paths.mjs";

const LESSONS = "src/app/lesson/src";

/** @param {string} directory @param {string} extension */
function listFiles(directory, extension) {
  const names = readdirSync(join(ROOT, directory)).filter((name) => name.endsWith(extension));
  return names.sort().map((name) => `${directory}/${name}`);
}

/** The files that are published unchanged, by the directory that they go to. */
const COPIES = {
  lessons: [
    `${LESSONS}/course/shop.db.gz`,
    // Like the lessons, this table is fetched on demand.
    "src/web/ui-terminal/src/terminal/completions-zh.txt",
  ],
  manual: listFiles("docs", ".webp"),
};

/** @param {import("./cache.mjs").Job} job */
export default async function writeContent({ output, inputs }) {
  await promisify(execFile)(join(inputs.tools, "site-generator"), [output], { cwd: ROOT });
  for (const [directory, files] of Object.entries(COPIES)) {
    for (const file of files) copyFileSync(join(ROOT, file), join(output, directory, basename(file)));
  }
  // The level map needs every puzzle, so they are one file. `lesson::puzzle::level_text` splits it.
  const levels = listFiles(`${LESSONS}/puzzle/levels`, ".story").map(
    (file) => `#level ${basename(file, ".story")}\n${readFileSync(join(ROOT, file), "utf8")}`,
  );
  writeFileSync(join(output, "lessons/puzzles.txt"), levels.join(""));
}
