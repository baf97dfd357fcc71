// Assembles the app from its compiled bundles and its sources. scripts/build runs this for every kind of
// build, with or without Trunk, and then runs publish.mjs on the result.
//
//   node scripts/assembler/assemble.mjs OUTPUT_DIR KIND

import { createHash } from "node:crypto";
import { copyFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";

import { writeContent } from "./content.mjs";
import { KINDS } from "./kinds.mjs";
import { ROOT } from "./paths.mjs";
import { writeScriptsAndStyles } from "./scripts-and-styles.mjs";
import { writeBundles } from "./wasm.mjs";

/** The files in index.html that get a hash in their name. The files of one group share it. */
const HASHED_GROUPS = [["etcdscope.js", "etcdscope_bg.wasm"], ["boot.js"], ["style.css"]];
/** faithful.html links to this name. */
const KEPT_UNHASHED = "style.css";

const output = resolve(process.argv[2]);
const kind = KINDS[process.argv[3]];

/** Renames the files after their content, and returns the page with the new names. @param {string} page @param {string[]} files */
function addHash(page, files) {
  const contents = Buffer.concat(files.map((file) => readFileSync(join(output, file))));
  const hash = createHash("sha256").update(contents).digest("hex").slice(0, 16);
  for (const file of files) {
    const hashed = file.replace(/(?=[._])/, `-${hash}`);
    copyFileSync(join(output, file), join(output, hashed));
    if (file !== KEPT_UNHASHED) rmSync(join(output, file));
    page = page.replace(`"./${file}"`, `"./${hashed}"`);
  }
  return page;
}

rmSync(output, { recursive: true, force: true });
mkdirSync(output, { recursive: true });
await Promise.all([
  writeBundles(output, kind),
  writeContent(output),
  writeScriptsAndStyles(output, Boolean(kind.isHostable)),
]);

const page = readFileSync(join(ROOT, "index.html"), "utf8").replace(/^ *(<!--.*-->|<link data-trunk.*>)\n/gm, "");
writeFileSync(join(output, "index.html"), kind.isHostable ? HASHED_GROUPS.reduce(addHash, page) : page);
