// The last stage of every build. It writes the site to dist/, and beside it the archives that the kind of build has.

import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { copyFileSync, cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { copyApp } from "./app.mjs";
import { KINDS } from "./kinds.mjs";
import { ROOT } from "./paths.mjs";

const MODULE_FILES = ["etcdscope.js", "etcdscope_bg.wasm"];
/** faithful.html links to these names. */
const KEPT_UNHASHED = ["choice.js", "style.css"];
/** The files that get their own hash in a hostable build, each with the file that loads it. Hashing changes the loader. */
const LOADERS = {
  "boot.js": "index.html",
  "choice.js": "index.html",
  "style.css": "index.html",
  "figure.js": "blocks.js",
  "blocks.js": "etcd-scope.js",
};

/** Changes a name in the file that loads it. @param {string} dist @param {string} file @param {string} renamed @param {string} loader */
function rename(dist, file, renamed, loader = "index.html") {
  const text = readFileSync(join(dist, loader), "utf8");
  if (!text.includes(`"./${file}"`)) throw new Error(`${loader} does not load ./${file}`);
  writeFileSync(join(dist, loader), text.replace(`"./${file}"`, `"./${renamed}"`));
  if (!KEPT_UNHASHED.includes(file)) rmSync(join(dist, file));
}

/** Puts the hash of the files into their names. @param {string} dist @param {string[]} files @param {string} [loader] */
function addHash(dist, files, loader) {
  const contents = Buffer.concat(files.map((file) => readFileSync(join(dist, file))));
  const hash = createHash("sha256").update(contents).digest("hex").slice(0, 16);
  for (const file of files) {
    const hashed = file.replace(/(?=[._])/, `-${hash}`);
    copyFileSync(join(dist, file), join(dist, hashed));
    rename(dist, file, hashed, loader);
  }
}

/** Replaces the app's module with the files of scripts/startup/split.mjs. @param {string} dist @param {string} split */
function useSplitModule(dist, split) {
  cpSync(split, dist, { recursive: true });
  const { name } = JSON.parse(readFileSync(join(dist, "modules.json"), "utf8"));
  for (const file of MODULE_FILES) rename(dist, file, file.replace("etcdscope", name));
}

/** @param {import("./cache.mjs").Job} job */
export default function assemble({ output, inputs, options: { kind, baseUrl = "", date } }) {
  const dist = join(output, "dist");
  copyApp(inputs, dist);
  for (const file of ["LICENSE", "NOTICE"]) copyFileSync(join(ROOT, file), join(dist, file));
  if (inputs.illustrate) cpSync(inputs.illustrate, dist, { recursive: true });
  if (inputs.split) useSplitModule(dist, inputs.split);
  else if (KINDS[kind].isHostable) addHash(dist, MODULE_FILES);
  if (KINDS[kind].isHostable) for (const [file, loader] of Object.entries(LOADERS)) addHash(dist, [file], loader);

  /** @param {string} script @param {string[]} args */
  const run = (script, ...args) =>
    execFileSync(process.execPath, [join(ROOT, "scripts/assembler", script), dist, ...args], {
      env: { ...process.env, SOURCE_DATE_EPOCH: date },
      stdio: "inherit",
    });
  run("publish.mjs", kind, inputs.prerender ? join(inputs.prerender, "screens.json") : "", baseUrl);
  if (KINDS[kind].hasKit) run("kit.mjs", output);
}
