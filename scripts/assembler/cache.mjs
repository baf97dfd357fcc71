// Runs the stages of a build, and keeps each result in a directory that is named after the hash of its inputs.
//
// A stage's inputs are its options, its source files, and the files that it uses from earlier stages. So a stage
// whose result has not changed does not make later stages run. A result is never modified, which lets builds and
// tests run at the same time.

import { existsSync, mkdirSync, readFileSync, readdirSync, renameSync, rmSync } from "node:fs";
import { statSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { hashFiles, listFiles, sha256, withImports } from "./sources.mjs";

/**
 * @typedef {object} Stage
 * @property {string} name Stages that a developer switches between have different names, so that both stay cached.
 * @property {string} module The path of the module whose default export is the stage's `Task`.
 * @property {string[]} [sources] The files and directories that it reads. Imported modules are added.
 * @property {RegExp} [except] Matches the files in `sources` that it does not read.
 * @property {Record<string, {stage: Stage, only?: RegExp}>} [uses] Earlier stages, and which of their files it reads.
 * @property {Record<string, any>} [options]
 *
 * @typedef {object} Job
 * @property {string} output An empty directory.
 * @property {Record<string, string>} inputs The directory of each stage in `uses`.
 * @property {Record<string, any>} options
 * @property {string[]} sources
 *
 * @typedef {(job: Job) => void | Promise<void>} Task
 * @typedef {{directory: string, hashes: Record<string, string>}} Result
 */

/** For each stage. Tests may still be reading an earlier result, and undoing an edit needs no build. */
const KEPT_RESULTS = 3;

/** @param {string} directory */
function removeOldResults(directory) {
  const paths = readdirSync(directory).map((name) => join(directory, name));
  const usedAt = new Map(paths.map((path) => [path, statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0]));
  for (const [path] of [...usedAt].sort(([, a], [, b]) => b - a).slice(KEPT_RESULTS))
    rmSync(path, { recursive: true, force: true });
}

/**
 * Whether `entry` holds a whole result. Its directory is not proof, because a CI cache may restore the directories
 * without their files.
 * @param {string} entry
 */
function isComplete(entry) {
  try {
    const files = Object.keys(JSON.parse(readFileSync(join(entry, "hashes.json"), "utf8")));
    return files.every((file) => existsSync(join(entry, "files", file)));
  } catch {
    return false;
  }
}

export class StageCache {
  #root;
  #directory;
  #run;
  /** @type {Map<Stage, Promise<Result>>} */
  #results = new Map();

  /**
   * @param {string} root The repository. @param {string} directory Where results are kept.
   * @param {(stage: Stage, job: Job) => Promise<void>} run Runs a stage's task.
   */
  constructor(root, directory, run) {
    this.#root = root;
    this.#directory = directory;
    this.#run = run;
  }

  /** Returns the stage's result, after running it and earlier stages if needed. @param {Stage} stage */
  result(stage) {
    const result = this.#results.get(stage) ?? this.#update(stage);
    this.#results.set(stage, result);
    return result;
  }

  /** @param {Stage} stage */
  #hashSources({ module, sources = [], except }) {
    const files = sources.flatMap((path) => listFiles(this.#root, path)).filter((file) => !except?.test(file));
    return hashFiles(this.#root, withImports(this.#root, [module, ...files]));
  }

  /** @param {Stage} stage @returns {Promise<Result>} */
  async #update(stage) {
    const uses = Object.entries(stage.uses ?? {});
    // After a failure, this still waits for the other stages, so that no compiler outlives the build.
    await Promise.allSettled(uses.map(([, { stage }]) => this.result(stage)));
    /** @type {Job["inputs"]} */
    const inputs = {};
    const usedFiles = [];
    for (const [name, { stage, only }] of uses) {
      const { directory, hashes } = await this.result(stage);
      inputs[name] = directory;
      usedFiles.push([name, Object.entries(hashes).filter(([file]) => only?.test(file) ?? true)]);
    }

    const options = stage.options ?? {};
    for (;;) {
      const sources = this.#hashSources(stage);
      const hash = sha256(JSON.stringify([options, sources, usedFiles])).slice(0, 16);
      const entry = join(this.#directory, stage.name, hash);
      if (!isComplete(entry) && !(await this.#fill(entry, stage, sources, { inputs, options }))) continue;
      utimesSync(entry, new Date(), new Date());
      removeOldResults(join(this.#directory, stage.name));
      return { directory: join(entry, "files"), hashes: JSON.parse(readFileSync(join(entry, "hashes.json"), "utf8")) };
    }
  }

  /**
   * Runs the stage, and stores its result in `entry`. Returns `false` and stores nothing if a source changed
   * meanwhile, because the task may have read either version.
   * @param {string} entry @param {Stage} stage @param {Record<string, string>} sources
   * @param {Pick<Job, "inputs" | "options">} job
   */
  async #fill(entry, stage, sources, job) {
    const part = `${entry}.${process.pid}.part`;
    const output = join(part, "files");
    rmSync(part, { recursive: true, force: true });
    mkdirSync(output, { recursive: true });
    try {
      await this.#run(stage, { ...job, output, sources: Object.keys(sources) });
      if (JSON.stringify(this.#hashSources(stage)) !== JSON.stringify(sources)) return false;
      writeFileSync(join(part, "hashes.json"), JSON.stringify(hashFiles(output, listFiles(output, ""))));
      // Another build may have finished the same stage first.
      if (isComplete(entry)) return true;
      rmSync(entry, { recursive: true, force: true });
      renameSync(part, entry);
      return true;
    } finally {
      rmSync(part, { recursive: true, force: true });
    }
  }
}
