// Runs one stage's task in a process of its own, so that stages use all cores and cannot affect each other.
//
//   node scripts/assembler/run-task.mjs MODULE JOB_FILE

import { readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";

const [module, jobFile] = process.argv.slice(2);
const { default: task } = await import(pathToFileURL(module).href);
try {
  await task(JSON.parse(readFileSync(jobFile, "utf8")));
} catch (error) {
  // A command that failed has printed its own error.
  if (typeof Object(error).status !== "number") console.error(error);
  process.exit(1);
}
