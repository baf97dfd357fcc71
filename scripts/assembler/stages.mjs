// The stages of a build, and what each of them reads. cache.mjs runs those whose inputs have changed.

import { KINDS } from "./kinds.mjs";

/** @typedef {import("./cache.mjs").Stage} Stage */
/**
 * @typedef {object} Request
 * @property {string} kind A key of `KINDS`.
 * @property {boolean} hasFigures
 * @property {string} compiler Identifies the Rust compiler and its flags.
 * @property {{baseUrl?: string, repositoryUrl?: string, commit?: string, date?: string}} origin
 */

const BUNDLES = ["etcdscope", "judge", "gorun", "viewer"];
/** The files that only the browser reads. Any other file in src may be compiled in. */
const BROWSER_FILES = /^src\/web\/(ui\/src\/.*(?<!\.rs)|viewer\/src\/view\.js)$/;
const LESSONS = "src/app/lesson";
const PACKAGES = "package-lock.json";
const CARGO = [".cargo", "Cargo.toml", "scripts/setup"];

/** @param {string} name */
const assembler = (name) => `scripts/assembler/${name}.mjs`;

/** The stages that write the app's files, by the names under which later stages use them. @param {Request} request */
function appStages({ kind, compiler }) {
  const { profile, isHostable = false, isSplit = false } = KINDS[kind];
  /** @type {Stage} */
  const tools = {
    name: "tools",
    module: assembler("tools"),
    sources: [
      ...CARGO,
      ...["Cargo.toml", "Cargo.lock", "assembler/bindgen", "site/generator", "splitter"].map((it) => `scripts/${it}`),
      ...[LESSONS, "src/commands/runbook", "src/engine/units"],
    ],
    options: { compiler },
  };
  /** @type {Stage} */
  const compile = {
    name: `compile-${profile}`,
    module: assembler("compile"),
    sources: [...CARGO, "Cargo.lock", "src"],
    except: BROWSER_FILES,
    options: { profile, compiler, bundles: BUNDLES },
  };
  /** @param {string} bundle @returns {Stage} */
  const bindgen = (bundle) => ({
    name: `bindgen-${bundle}-${profile}`,
    module: assembler("wasm"),
    uses: {
      compile: { stage: compile, only: new RegExp(`^${bundle}\\.wasm$`) },
      tools: { stage: tools, only: /^bindgen$/ },
    },
    options: { bundle, isSplit },
  });
  /** @param {string} name @param {string[]} sources @param {RegExp} [except] @returns {Stage} */
  const bundler = (name, sources, except) => ({
    name: isHostable ? `${name}-minified` : name,
    module: assembler(name),
    sources: [PACKAGES, ...sources],
    except,
    options: { minify: isHostable },
  });
  /** @type {Stage} */
  const site = {
    name: "site",
    module: assembler("content"),
    sources: ["docs", `${LESSONS}/src`, "src/web/ui-terminal/src/terminal/completions-zh.txt"],
    uses: { tools: { stage: tools, only: /^site-generator$/ } },
  };
  /** @type {Required<Stage>["uses"]} */
  const app = {
    ...Object.fromEntries(BUNDLES.map((bundle) => [bundle, { stage: bindgen(bundle) }])),
    scripts: {
      stage: bundler("scripts", ["src/web/ui/src", "src/web/viewer/src/view.js", "style/tokens.css"], /\.rs$/),
    },
    styles: { stage: bundler("styles", ["style"]) },
    site: { stage: site },
  };
  return { tools, compile, app };
}

/** Returns the last stage of a build, which leads to all the others. @param {Request} request @returns {Stage} */
export function planBuild(request) {
  const { kind, hasFigures, origin } = request;
  const { profile, isHostable, isSplit, illustrated } = KINDS[kind];
  const { tools, compile, app } = appStages(request);
  /** @type {Stage} */
  const prerender = {
    name: `prerender-${profile}`,
    module: assembler("prerender"),
    sources: [PACKAGES],
    uses: { etcdscope: app.etcdscope },
  };
  // These two stages play the app in Chromium.
  const played = { ...app, site: { ...app.site, only: /^(?!manual\/)/ } };
  const player = [PACKAGES, "index.html"];
  /** @type {Stage} */
  const split = {
    name: "split",
    module: "scripts/startup/split.mjs",
    sources: [...player, "scripts/startup/play.browser.mjs"],
    uses: { ...played, compile: { stage: compile, only: /\.map$/ }, tools: { stage: tools, only: /^splitter$/ } },
  };
  /** @type {Stage} */
  const illustrate = {
    name: `illustrate-${kind}`,
    module: "scripts/site/illustrate.mjs",
    sources: [...player, "scripts/site/play.browser.mjs", "scripts/site/card.css"],
    uses: played,
    options: { lessons: illustrated },
  };
  return {
    name: `package-${kind}`,
    module: assembler("assemble"),
    sources: [
      ...[PACKAGES, "Cargo.toml", "LICENSE", "NOTICE", "index.html", "scripts/server.mjs", "src/web/ui/src/around"],
      ...["publish", "parts", "kit"].map(assembler),
    ],
    uses: {
      ...app,
      ...(isHostable && { prerender: { stage: prerender } }),
      ...(isSplit && { split: { stage: split } }),
      ...(illustrated && hasFigures && { illustrate: { stage: illustrate } }),
    },
    options: { kind, ...origin },
  };
}
