// Lints the JavaScript and shell files that lint-exempt.txt does not list: ESLint and ShellCheck on
// all of them, and the TypeScript checker on the JavaScript outside tests/. Prettier checks that JavaScript
// and the style sheets, and Stylelint that the style sheets follow stylelint.config.mjs.
//
//   node scripts/linters/run.mjs [--fix] [ROOT]      --fix formats the files; ROOT defaults to this repository

import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { extname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";

import { ESLint } from "eslint";
import * as prettier from "prettier";
import stylelint from "stylelint";

import { RULE_NAME as NO_CONTAINER_HAS } from "./no-container-has.mjs";
import config, { EXEMPT_SHEETS } from "./stylelint.config.mjs";

const REPOSITORY = fileURLToPath(new URL("../..", import.meta.url));
const { values, positionals } = parseArgs({ options: { fix: { type: "boolean" } }, allowPositionals: true });
const ROOT = resolve(positionals[0] ?? REPOSITORY);
const EXEMPT_LIST = "scripts/lint-exempt.txt";
/** Build output and dependencies. */
const GENERATED = /^(\.git|dist|dist\.part|(.*\/)?(target|node_modules))$/;

/**
 * Lists the files below a directory, relative to ROOT.
 * @param {string} directory Empty, or a relative path that ends in a slash.
 * @returns {string[]}
 */
function listFiles(directory) {
  // Cargo marks its target directory with this file, wherever CARGO_TARGET_DIR puts it.
  if (existsSync(join(ROOT, directory, "CACHEDIR.TAG"))) return [];
  return readdirSync(join(ROOT, directory), { withFileTypes: true }).flatMap((entry) => {
    const path = directory + entry.name;
    if (entry.isDirectory()) return GENERATED.test(path) ? [] : listFiles(`${path}/`);
    return entry.isFile() ? [path] : [];
  });
}

/**
 * Detects a file's language from its extension or, without one, from its first line.
 * @param {string} path
 * @returns {"javascript" | "shell" | "node-without-extension" | undefined}
 */
function languageOf(path) {
  if (/\.[cm]?js$/.test(path)) return "javascript";
  if (/\.(ba)?sh$/.test(path)) return "shell";
  if (extname(path)) return undefined;
  const [firstLine] = readFileSync(join(ROOT, path), "utf8").split("\n", 1);
  if (/^#!.*\b(ba)?sh\b|^# shellcheck shell=/.test(firstLine)) return "shell";
  return /^#!.*\bnode\b/.test(firstLine) ? "node-without-extension" : undefined;
}

/**
 * @param {string[]} files
 * @returns {Promise<string>} The findings, or an empty string.
 */
async function runEslint(files) {
  if (!files.length) return "";
  const eslint = new ESLint({ cwd: ROOT, overrideConfigFile: join(REPOSITORY, "scripts/linters/eslint.config.mjs") });
  const formatter = await eslint.loadFormatter("stylish");
  return formatter.format(await eslint.lintFiles(files));
}

/**
 * The equivalent of `tsc --checkJs --strict`, without the errors in exempt files that these import.
 * @param {string[]} files
 * @returns {string} The findings, or an empty string.
 */
function runTypeChecker(files) {
  if (!files.length) return "";
  const options = [
    ...["--ignoreConfig", "--allowJs", "--checkJs", "--strict", "--noEmit", "--skipLibCheck", "--pretty", "false"],
    ...["--target", "esnext", "--module", "esnext", "--moduleResolution", "bundler"],
    ...["--typeRoots", join(REPOSITORY, "node_modules/@types"), "--types", "node"],
  ];
  const tsc = join(REPOSITORY, "node_modules/.bin/tsc");
  const { status, stdout, stderr, error } = spawnSync(tsc, [...options, ...files], { cwd: ROOT, encoding: "utf8" });
  if (status === 0) return "";
  if (!stdout) return `tsc failed:\n${error?.message ?? stderr}`;
  // A diagnostic starts with its file's path, and its further lines are indented.
  const isElsewhere = (/** @type {string} */ diagnostic) => {
    const [, path] = /^(.*?)\(\d+,\d+\): /.exec(diagnostic) ?? [];
    return path !== undefined && !files.includes(path);
  };
  return stdout
    .split(/^(?=\S)/m)
    .filter((diagnostic) => !isElsewhere(diagnostic))
    .join("");
}

/**
 * @param {string[]} files
 * @returns {string} The findings, or an empty string.
 */
function runShellCheck(files) {
  if (!files.length) return "";
  const options = ["--shell=bash", "--external-sources", "--source-path=SCRIPTDIR", "--format=gcc"];
  const { status, stdout, stderr, error } = spawnSync("shellcheck", [...options, ...files], {
    cwd: ROOT,
    encoding: "utf8",
  });
  return status === 0 ? "" : `ShellCheck failed:\n${error?.message ?? stdout + stderr}`;
}

/**
 * @param {string[]} files
 * @returns {Promise<string>} The findings, or an empty string.
 */
async function runPrettier(files) {
  const options = await prettier.resolveConfig(join(REPOSITORY, "package.json"));
  const unformatted = [];
  for (const file of files) {
    const text = readFileSync(join(ROOT, file), "utf8");
    const formatted = await prettier.format(text, { ...options, filepath: file });
    if (formatted === text) continue;
    if (values.fix) writeFileSync(join(ROOT, file), formatted);
    else unformatted.push(`${file}: not formatted. Run node scripts/linters/run.mjs --fix`);
  }
  return unformatted.join("\n");
}

/**
 * @param {string[]} files
 * @returns {Promise<string>} The findings, or an empty string.
 */
async function runStylelint(files) {
  if (!files.length) return "";
  const { errored, report, results } = await stylelint.lint({ cwd: ROOT, files, config, formatter: "unix" });
  if (!errored) return "";
  const needsTokens = results.some(({ warnings }) => warnings.some(({ rule }) => rule !== NO_CONTAINER_HAS));
  return needsTokens ? `${report}Use the tokens and breakpoints of style/tokens.css.` : report;
}

const listed = readFileSync(join(ROOT, EXEMPT_LIST), "utf8").split("\n");
const exempt = new Set(listed.filter((line) => line && !line.startsWith("#")));
const files = listFiles("").filter((path) => !exempt.has(path));
/** @param {ReturnType<typeof languageOf>} language */
const filesIn = (language) => files.filter((path) => languageOf(path) === language);
const javascript = filesIn("javascript");
const sheets = files.filter((path) => path.endsWith(".css"));
const shell = filesIn("shell");

const findings = [
  ...[...exempt]
    .filter((path) => !existsSync(join(ROOT, path)))
    .map((path) => `${EXEMPT_LIST}: ${path} does not exist. Remove the line, or update it if the file moved.`),
  ...filesIn("node-without-extension").map((path) => `${path}: add the extension .mjs, so that it can be checked.`),
  await runPrettier([...javascript, ...sheets]),
  await runStylelint(sheets.filter((path) => !EXEMPT_SHEETS.test(path))),
  await runEslint(javascript),
  runTypeChecker(javascript.filter((path) => !path.startsWith("tests/"))),
  runShellCheck(shell),
].filter(Boolean);

for (const finding of findings) console.error(finding);
console.log(`checked ${javascript.length} JavaScript and ${shell.length} shell files; ${exempt.size} are exempt`);
process.exitCode = findings.length ? 1 : 0;
