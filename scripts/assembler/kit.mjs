// Packs the kit: the part of a built site that runs code blocks and figures over HTTP (docs/embedding.md).
// It writes etcdscope-kit/, which is an npm package, and etcdscope-kit.zip, which unpacks to etcdscope/.
//
//   node scripts/assembler/kit.mjs DIST OUTPUT_DIR
//
// The app's page is block.html there. The usual entry points are pages that name the full package.

import { mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

import { partsPrefix } from "./parts.mjs";
import { ROOT } from "./paths.mjs";
import { zip } from "./zip.mjs";

const NAME = "etcdscope-kit";
const MAX_FILES = 40;
/** Applies to the published build. The others have a larger wasm module. */
const MAX_BYTES = 20_000_000;

const COPIED = [
  /^(LICENSE|NOTICE|fonts\/.*)$/,
  /^(boot|etcdscope|figure|xz)(-\w+)?\.js$/,
  // The complete module, and the partial ones that a block starts on.
  /^etcdscope(-[\da-f]+)?(_bg\.wasm(\.xz)?|_embed_.*\.xz|_common_.*\.xz)$/,
];
const PARTS = ["frame.js", "confine.js", "editor.js", "pictures.js", "gorun.js", "gorun_bg.wasm"];

/** Returns the kit's files by their paths. @param {string} dist */
function collectFiles(dist) {
  /** @param {string} path */
  const read = (path) => readFileSync(join(dist, path));
  const page = read("index.html").toString();
  const element = read("etcd-scope.js").toString();
  const [styleSheet, choice] = [/style[\w-]*\.css/, /choice[\w-]*\.js/].map((name) => name.exec(page)?.[0] ?? "");
  const blocks = /(?<="\.\/)blocks[\w-]*\.js/.exec(element)?.[0] ?? "";
  // The kit changes this script, and a browser must not take it for the full package's.
  const kitBlocks = blocks.replace("blocks", "blocks-kit");
  const paths = [...readdirSync(dist), ...readdirSync(join(dist, "fonts")).map((name) => `fonts/${name}`)];
  const copied = [
    ...paths.filter((path) => COPIED.some((pattern) => pattern.test(path))),
    ...[styleSheet, choice, ...PARTS.map((part) => partsPrefix(page) + part)],
  ];
  const { version, license } = JSON.parse(read("package.json").toString());
  const description = "Makes the etcdctl and Go code blocks of a blog runnable: static files to copy into a site";
  const notice = readFileSync(join(ROOT, "src/web/ui/src/around/kit.html"));
  const texts = {
    "etcd-scope.js": element.replace(`"./${blocks}"`, `"./${kitBlocks}"`),
    [kitBlocks]: read(blocks).toString().replace('"use strict";', '$&document.currentScript.dataset.kit="";'),
    "block.html": page
      .replace(/<link[^>]*rel="?manifest[^>]*>/, "")
      .replace(/(?<=<nav data-lessons[^>]*>)[^]*?(?=<\/section>)/g, "</nav>")
      .replace(/<link[^>]*rel="?canonical[^>]*>/, "")
      .replace("data-modules='{", '$&"starters":["embed"],')
      .replace("<head>", '$&<meta name="robots" content="noindex">'),
    "package.json": `${JSON.stringify({ name: NAME, version, description, license, files: ["**"] }, null, 2)}\n`,
  };
  return new Map([
    ...copied.sort().map((path) => /** @type {const} */ ([path, read(path)])),
    ...Object.entries(texts).map(([path, text]) => /** @type {const} */ ([path, Buffer.from(text)])),
    ["index.html", notice],
    ["etcdscope.html", notice],
  ]);
}

const [dist, output] = process.argv.slice(2);
if (!dist || !output) throw new Error("usage: node scripts/assembler/kit.mjs DIST OUTPUT_DIR");
const files = collectFiles(dist);
const bytes = [...files.values()].reduce((sum, content) => sum + content.length, 0);
const summary = `${NAME} has ${files.size} files and ${bytes} bytes`;
const isSplit = [...files.keys()].some((path) => path.endsWith(".xz"));
if (files.size > MAX_FILES || (isSplit && bytes > MAX_BYTES))
  throw new Error(`${summary}, and the limits are ${MAX_FILES} and ${MAX_BYTES}`);

rmSync(join(output, NAME), { recursive: true, force: true });
for (const [path, content] of files) {
  mkdirSync(dirname(join(output, NAME, path)), { recursive: true });
  writeFileSync(join(output, NAME, path), content);
}
writeFileSync(join(output, `${NAME}.zip`), zip([...files].map(([path, content]) => [`etcdscope/${path}`, content])));
console.log(summary);
