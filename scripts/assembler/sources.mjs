// Lists and hashes the files that a stage of the build reads or writes.

import { createHash } from "node:crypto";
import { readFileSync, readdirSync, statSync } from "node:fs";
import { join, posix } from "node:path";

/** Build output, and the hidden files that editors and file managers leave. */
const IGNORED = /^(\.|(target|node_modules)$)/;
const RELATIVE_IMPORT = /^(?:import|export|\}).* from "(\.[^"]+)";$/gm;

/** @param {string | Buffer} data */
export const sha256 = (data) => createHash("sha256").update(data).digest("hex");

/**
 * Returns the files at or below `path`. All paths are relative to `root`.
 * @param {string} root @param {string} path @returns {string[]}
 */
export function listFiles(root, path) {
  const stats = statSync(join(root, path), { throwIfNoEntry: false });
  if (!stats?.isDirectory()) return stats ? [path] : [];
  const names = readdirSync(join(root, path)).filter((name) => !IGNORED.test(name));
  return names.sort().flatMap((name) => listFiles(root, posix.join(path, name)));
}

/** Returns the files, and every module that they import directly or indirectly. @param {string} root @param {string[]} files */
export function withImports(root, files) {
  const found = new Set(files);
  for (const file of found) {
    if (!/\.m?js$/.test(file)) continue;
    // A script that is published unchanged may import a file that is beside it only in the built site.
    for (const [, path] of readFileSync(join(root, file), "utf8").matchAll(RELATIVE_IMPORT))
      for (const imported of listFiles(root, posix.join(posix.dirname(file), path))) found.add(imported);
  }
  return [...found].sort();
}

/** Returns each file's hash by its path. @param {string} root @param {string[]} files */
export const hashFiles = (root, files) =>
  Object.fromEntries(files.map((file) => [file, sha256(readFileSync(join(root, file)))]));
