// Whether style and scripts need more than the oldest browsers have that the page promises to run in:
// held against the table of features that MDN keeps.

import { readFileSync, readdirSync } from "node:fs";
import { createRequire } from "node:module";

import { OLDEST_BROWSERS as browsers } from "../../scripts/assembler/browsers.mjs";
import { distPath } from "../browser/build.mjs";

const ROOT = new URL("../../", import.meta.url);
const packages = createRequire(new URL("package.json", ROOT));

/** What does no harm where it is missing, or has a way round. */
const SPARED = {
  "::details-content": "a printed article leaves its answers collapsed",
  "@media scripting": "without JavaScript, the page also says that it is slow to load",
  "@page": "a printed page has the browser's margins",
  "@property": "only the scroll fade uses it, and that is behind @supports",
  "accent-color": "a checkbox has the browser's own colour",
  "animation-range": "behind @supports: a scrolling box has a hard edge",
  "animation-range: normal": "the same",
  "animation-timeline": "behind @supports: the tabs' end does not fade",
  "break-after: avoid": "a printed heading can end a page",
  "content-visibility": "a printed article leaves its answers collapsed",
  "content-visibility: visible": "the same",
  "field-sizing": "src/web/ui-terminal/src/terminal/field.rs counts the rows",
  "forced-color-adjust": "there are no forced colours where it is missing",
  "mask-image": "the build adds -webkit-mask-image",
  "overflow-anchor": "nothing is anchored where it is missing",
  "scroll()": "behind @supports, with animation-timeline",
  "scrollbar-color": "behind @supports, for Firefox alone",
  "scrollbar-gutter": "a bar takes its room when it comes",
  "scrollbar-width": "a bar shows",
  "text-autospace": "Chinese and Latin letters stand closer",
  "user-select": "-webkit-user-select stands beside it",
};

/** The same in scripts. */
const SPARED_IN_SCRIPTS = {
  ".annotation": "a method of CodeMirror",
  ".caretPositionFromPoint": "used only where it exists",
  ".caretRangeFromPoint": "used only where it exists",
  ".capture": "of listeners' options, which the table does not list by name",
  ".bytes": "a property of our own objects",
  ".dispose": "a method of the xz decoder",
  ".effects": "a property of our own objects",
  ".grow": "of a wasm memory or table, which every browser can grow",
  ".memory": "what a program exports",
  ".performance": "the global object of that name, which the table does not list as a member",
  ".zip": "the end of a file name in a message",
  ".contentEditable = plaintext-only": "src/web/ui/src/embed/etcd-scope.js keeps the text plain by itself",
};

function isKnown({ support }, [browser, oldest]) {
  const all = [support[browser]].flat();
  // A new entry may only say that a remark has gone.
  const stays = (it) =>
    !it.version_removed || all.some((next) => next.version_added === it.version_removed);
  return all.some((it) =>
    parseFloat(String(it.version_added).replace("≤", "")) <= Number(oldest) &&
    stays(it) && !it.flags && !it.prefix && !it.alternative_name);
}

/** The built style sheets, and the CSS in the snapshot viewer and in scripts, which the build does not lower. */
export function style() {
  const files = [distPath("style.css"), distPath("site.css"), "src/web/viewer/src/style.css"];
  const inScripts = [...scripts().matchAll(/(?:replaceSync\(`|<style>)([^]*?)(?:`\)|<\/style>)/g)];
  return [
    ...files.map((it) => readFileSync(new URL(it, ROOT), "utf8")),
    ...inScripts.map(([, css]) => css.replace(/\$\{[^]*?\}(?=[\s;]*(?:[\n}]|--|\$))/g, "")),
  ].join("\n");
}

/** Returns the features below `tree`, by name. */
function featuresByName(tree, found = new Map()) {
  for (const [name, feature] of Object.entries(tree)) {
    if (!feature.__compat) continue;
    found.set(name, [...(found.get(name) ?? []), feature]);
    featuresByName(feature, found);
  }
  return found;
}

/** Each selector, at-rule, function and unit that one of those browsers does not know. */
export function unknownSyntax(css) {
  const { selectors, types, "at-rules": atRules } = packages("@mdn/browser-compat-data").css;
  const typesByName = featuresByName(types);
  const found = new Set();
  const check = (what, features) => {
    const tables = (features ?? []).map((it) => it?.__compat).filter(Boolean);
    for (const browser of tables.length && !(what in SPARED) ? browsers : []) {
      if (!tables.some((it) => isKnown(it, browser))) found.add(`${what} (${browser.join(" ")})`);
    }
  };
  const plain = css.replace(/\/\*[^]*?\*\/|"[^"\n]*"/g, "");
  const open = [];
  for (const [, text, end] of plain.matchAll(/([^{};]*)([{};])/g)) {
    const part = text.trim();
    if (end !== "{") {
      for (const [what, name] of part.matchAll(/([a-z][a-z-]*)\(/g)) check(`${what})`, typesByName.get(name));
      for (const [, unit] of part.matchAll(/[\s:(,][\d.]+([a-z]+)\b/g)) check(unit, [types.length[unit]]);
      if (end === "}") open.pop();
      continue;
    }
    if (part.startsWith("@")) {
      const [, name] = /@([\w-]+)/.exec(part);
      check(`@${name}`, [atRules[name]]);
      for (const [, feature] of part.matchAll(/\(([a-z-]+)/g)) check(`@${name} ${feature}`, [atRules[name]?.[feature]]);
    } else {
      for (const [what, name] of part.matchAll(/::?([a-z][a-z-]*)/g)) check(what, [selectors[name]]);
      const isNested = open.some((it) => !it.startsWith("@"));
      // Chromium 112 to 119 accept a nested selector only if it starts with a symbol.
      if (isNested && /^[a-z]/i.test(part)) found.add(`nested ${part}`);
    }
    open.push(part);
  }
  return [...found];
}

/** Each property and each of its words that one of those browsers does not know. */
export function unknown(css) {
  const { properties } = packages("@mdn/browser-compat-data").css;
  const found = new Set();
  const plain = css.replace(/\/\*[^]*?\*\//g, "");
  for (const [, name, value] of plain.matchAll(/(?<=[{;\s])([a-z][a-z-]+):\s*([^;{}]+)(?=[;}])/g)) {
    const property = properties[name];
    if (!property || name in SPARED) continue;
    const words = value.match(/[a-z][a-z-]*/g) ?? [];
    const features = [[name, property], ...words.map((it) => [`${name}: ${it}`, property[it]])];
    for (const [what, feature] of features) {
      if (!feature?.__compat || what in SPARED) continue;
      for (const browser of browsers) {
        if (!isKnown(feature.__compat, browser)) found.add(`${what} (${browser.join(" ")})`);
      }
    }
  }
  return [...found];
}

/** The scripts as they are written, and what the compiler makes for the page's program. */
export function scripts() {
  const all = ["src/web/ui", distPath()].flatMap((it) => {
    const folder = new URL(`${it}/`, ROOT);
    const files = readdirSync(folder, { recursive: true }).filter((file) => /(?<!search\.\w\w)\.js$/.test(file));
    // The editor's bundle is mostly CodeMirror, whose own members have the names of newer browser APIs.
    return files.filter((file) => !/^(parts-\w+\/)?editor[^/]*$/.test(file)).map((file) => readFileSync(new URL(file, folder), "utf8"));
  });
  return all.join("\n");
}

/** Each object, each name behind a dot and each word given to one that one of those browsers does
 *  not know. A name that several objects have counts as known where one of them has it; those of new
 *  objects are left out, for nobody comes to them but by the object. */
export function unknownInScripts(text) {
  const { api, javascript } = packages("@mdn/browser-compat-data");
  const objects = { ...javascript.builtins, ...api };
  const isOld = ({ __compat }) => __compat && browsers.every((it) => isKnown(__compat, it));
  const members = new Map();
  for (const [name, feature] of Object.values(objects).filter(isOld).flatMap(Object.entries)) {
    if (!name.endsWith("_static")) members.set(name, [...(members.get(name) ?? []), feature]);
  }
  const found = new Set();
  const hold = (what, features) => {
    const tables = features.map((it) => it?.__compat).filter(Boolean);
    if (!tables.length || what in SPARED_IN_SCRIPTS) return;
    for (const browser of browsers) {
      if (!tables.some((it) => isKnown(it, browser))) found.add(`${what} (${browser.join(" ")})`);
    }
  };
  const plain = text.replace(/^\s*(\/\/|\/?\*).*$/gm, "");
  for (const [what, name, member] of plain.matchAll(/\b([A-Z]\w+)\.(\w+)/g)) {
    hold(what, [objects[name]?.[`${member}_static`]]);
  }
  for (const [, name] of plain.matchAll(/(?<![.\w"'`])([A-Z]\w+)\b(?!:)/g)) hold(name, [objects[name]]);
  for (const [, name, word] of plain.matchAll(/\.([a-z]\w+)\b(?:\s*=\s*"([\w-]+)")?/g)) {
    const own = members.get(name) ?? [];
    hold(`.${name}`, own);
    if (word) hold(`.${name} = ${word}`, own.map((it) => it[word]));
  }
  return [...found];
}
