// Puts into dist/ what lets the page work in more places: a single file that needs no server
// (etcdscope.html), the worker that keeps the page for when there is no network (sw.js), what makes
// the folder a package of npm's, and all of it as etcdscope.zip beside dist/. Before that it puts the
// first picture into index.html, and says there what is loaded first.
//
//   node scripts/assembler/publish.mjs dist KIND PRERENDERED_FILE BASE_URL
//
// KIND is a key of kinds.mjs. The other two may be empty.

import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { copyFileSync, readFileSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";

import { transformSync } from "esbuild";

import { addManifest } from "../startup/manifest.mjs";
import { BUDGETS } from "../startup/scenarios.mjs";
import { readWithInlineFonts } from "./fonts.mjs";
import { KINDS } from "./kinds.mjs";
import { withOrigin } from "./origin.mjs";
import { moveParts } from "./parts.mjs";
import { zip } from "./zip.mjs";

const HERE = fileURLToPath(new URL("../..", import.meta.url));
const AROUND = join(HERE, "src/web/ui/src/around");
/** Cloudflare Pages rejects a site with a larger file. */
const MAX_FILE_BYTES = 25 * 1024 * 1024;
const [dist, kindName, prerenderedFile, baseUrl] = process.argv.slice(2);
const kind = KINDS[kindName];
const ZIP = resolve(dist, "../etcdscope.zip");

const read = (file) => readFileSync(join(dist, file), "utf8");
const digest = (data) => `sha256-${createHash("sha256").update(data).digest("base64")}`;
/** Text between <script> tags must not end them. */
const quoted = (value) => JSON.stringify(value).replaceAll("</", "<\\/");

/** All files below dist/, with / between folders. */
function files(folder = "") {
  return readdirSync(join(dist, folder), { withFileTypes: true }).flatMap((it) =>
    it.isDirectory() ? files(`${folder}${it.name}/`) : [folder + it.name],
  ).sort();
}

/** With a policy in a <meta> tag, Chromium requests nothing after choice.js until that script has run. So
    the style sheet and the other scripts are requested before it. */
function ordered(page) {
  const links = page.match(/<link[^>]*id="?(?:glue|engine)[^>]*>/g);
  const preloads = [["style", /\.\/style[\w-]*\.css/], ["script", /\.\/boot[\w-]*\.js/]]
    .map(([type, file]) => `<link rel="preload" as="${type}" href="${page.match(file)}">`);
  const others = links.reduce((text, it) => text.replace(it, ""), page);
  return others.replace(/(?=<script[^>]*choice[\w-]*\.js)/, [...preloads, ...links].join(""));
}

/** What readers without a program get: the list of lessons, in each language. */
function withLessons(page) {
  return page.replace(/<nav data-lessons="?(\w+)"?>/g, (nav, language) => {
    const list = read(`lessons/${language}.html`).match(/<dl>[^]*?<\/dl>/g)?.join("");
    if (!list) throw new Error(`lessons/${language}.html has no list`);
    return nav + list.replaceAll('href="../', 'href="./');
  });
}

const before = withOrigin(ordered(withLessons(read("index.html"))), process.env.REPOSITORY_URL);
/** The address in the tag that a pattern finds. */
const named = (pattern) => {
  const tag = before.match(pattern)?.[0];
  const file = tag?.match(/(?:src|href)="?\.?\/?([^"\s>]+)/)?.[1];
  if (!file) throw new Error(`nothing in index.html matches ${pattern}`);
  return file;
};
const glue = named(/<link[^>]*id="?glue[^>]*>/);
const engine = named(/<link[^>]*id="?engine[^>]*>/);
const style = named(/<link[^>]*rel="?stylesheet[^>]*>/);
const boot = named(/<script[^>]*boot[^>]*>/);
const choiceFile = named(/<script[^>]*choice[^>]*>/);
// The loader's tests patch the glue of a build that is not split, so they need its names.
if (kind.isSplit) writeFileSync(join(dist, glue), transformSync(read(glue), { minify: true }).code);
function withPictures() {
  const drawn = quoted(JSON.parse(readFileSync(prerenderedFile, "utf8")));
  return before.replace(/(?=<\/body>)/, () => `<script type="application/json" id="pictures">${drawn}</script>`);
}

const page = prerenderedFile ? withPictures() : before;
const screens = files().flatMap((it) => /^lessons\/(.*)\.en\.screen\.json$/.exec(it)?.[1] ?? []);

function alone() {
  const [choice, around] = [read(choiceFile), readFileSync(join(AROUND, "alone.js"), "utf8")];
  const texts = Object.fromEntries([glue, "confine.js", "editor.js", "fetch.js", "frame.js", "gorun.js", "judge.js", "pictures.js", "view.js", "viewer.js"].map((it) => [it, read(it)]));
  const heavy = files().filter((it) => /\.(wasm|story|script|gz|txt)$/.test(it));
  const pack = (file) => gzipSync(readFileSync(join(dist, file)), { level: kind.profile === "plain" ? 1 : 9 }).toString("base64");
  const packed = Object.fromEntries(heavy.map((it) => [it, pack(it)]));
  const given = { TEXTS: texts, PACKED: packed, GLUE: glue, ENGINE: engine };
  const lines = Object.entries(given).map(([name, it]) => `const ${name} = ${quoted(it)};\n`);
  const inline = [lines.join("") + around, read(boot)];
  const css = readWithInlineFonts(dist, style);
  const policy =
    `default-src 'none'; script-src ${[choice, ...inline].map((it) => `'${digest(it)}'`).join(" ")} ` +
    `blob: 'wasm-unsafe-eval'; style-src '${digest(css)}'; font-src data:; img-src data: blob:; ` +
    `connect-src data: blob:; worker-src blob:; base-uri 'none'; form-action 'none'`;
  const meta = `<meta http-equiv="Content-Security-Policy" content="${policy}">`;
  const one = page
    .replace(/<link[^>]*(preload|rel="?manifest)[^>]*>/g, "")
    .replace(/<script[^>]*boot[^>]*><\/script>/g, "")
    .replace(/<meta[^>]*http-equiv[^>]*>/, () => meta)
    .replace(/<link[^>]*rel="?stylesheet[^>]*>/, () => `<style>${css}</style>`)
    .replace(/<script[^>]*choice[\w-]*\.js[^>]*>/, () => `<script>${choice}`)
    .replace(/(?=<\/body>)/, () => inline.map((it) => `<script>${it}</script>`).join(""));
  writeFileSync(join(dist, "etcdscope.html"), one);
}

/** Only files whose names change with the build can be kept: those of the plain page don't. */
function offline(parts) {
  const wanted = files().filter((it) => !/^((errors|paper)\/.*\.html|lessons\/.*\.\w\w\.html|.*\/.*\.png|manual\/(playground|.*\.zh)\.webp|etcdscope\.html|sw\.js|.*\.mjs|.*\.screen\.json|.*\.xz|package\.json|LICENSE|NOTICE)$/.test(it));
  const kept = wanted.map((it) => [
    it === "index.html" ? "./" : it,
    digest(readFileSync(join(dist, it))),
  ]);
  const build = digest(JSON.stringify(kept)).slice(7, 23);
  const worker = readFileSync(join(AROUND, "sw.js"), "utf8");
  const given = `const BUILD = ${JSON.stringify(build)};\nconst FILES = ${JSON.stringify(kept)};\n`;
  const names = `const NAMED = ${JSON.stringify([engine, style, boot, choiceFile, parts])};\n`;
  writeFileSync(join(dist, "sw.js"), given + names + worker);
}

function packaged() {
  const cargo = readFileSync(join(HERE, "Cargo.toml"), "utf8");
  const [, version] = cargo.match(/^version = "([^"]+)"/m);
  const about = {
    name: "etcdscope",
    version,
    description: "An etcd cluster simulator for the browser: static files and a command to serve them",
    license: "Apache-2.0",
    type: "module",
    bin: { etcdscope: "serve.mjs" },
    engines: { node: ">=26" },
    files: ["**"],
  };
  writeFileSync(join(dist, "package.json"), `${JSON.stringify(about, null, 2)}\n`);
  copyFileSync(join(HERE, "scripts/server.mjs"), join(dist, "server.mjs"));
  copyFileSync(join(AROUND, "set-base-url.mjs"), join(dist, "set-base-url.mjs"));
  copyFileSync(join(AROUND, "serve.mjs"), join(dist, "serve.mjs"));
}

/** The whole site, for hosting or for a USB stick. */
function packed() {
  const tooLarge = files().find((it) => statSync(join(dist, it)).size > MAX_FILE_BYTES);
  if (tooLarge) throw new Error(`${tooLarge} is larger than 25 MiB`);
  const all = files().map((it) => [`etcdscope/${it}`, readFileSync(join(dist, it))]);
  const readme = readFileSync(join(AROUND, "README.txt"));
  writeFileSync(ZIP, zip([["etcdscope/README.txt", readme], ...all]));
}

alone();
const parts = kind.isHostable && moveParts(dist, files());
const hosted = page.replace("<html", `<html data-screens="${screens.join(" ")}"${parts ? ` data-parts="${parts}"` : ""}`);
writeFileSync(join(dist, "index.html"), kind.isSplit ? addManifest(dist, hosted, [style, choiceFile, boot, glue], BUDGETS) : hosted);
packaged();
if (parts) offline(parts);
if (baseUrl) execFileSync(process.execPath, [join(dist, "set-base-url.mjs"), baseUrl], { stdio: "inherit" });
if (kind.isSplit) packed();
