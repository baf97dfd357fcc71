// Saves one homework submission per lesson from a published build, as a student would.
//
//   node tests/data/homework/record.mjs DIST OUTPUT_DIR
//
// scripts/README.md lists this among the steps of a release.

import { mkdirSync, readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";

import { partsPrefix } from "../../../scripts/assembler/parts.mjs";
import { serve } from "../../../scripts/server.mjs";
import { launch } from "../../browser/browser.mjs";
import { Student } from "../../browser/lessons.mjs";

const [dist, output] = process.argv.slice(2);
if (!output) throw new Error("usage: record.mjs DIST OUTPUT_DIR");
const lessonFiles = join(dist, partsPrefix(readFileSync(join(dist, "index.html"), "utf8")), "lessons");
const lessons = readdirSync(lessonFiles).flatMap((file) => /^([\w-]+)\.story$/.exec(file)?.[1] ?? []);
const [server, browser] = [await serve(dist), await launch()];
mkdirSync(output, { recursive: true });

/** Runs the commands of a task's solution. No lesson has more than one task. */
async function solveTask(student, lesson) {
  const text = readFileSync(join(lessonFiles, `${lesson}.story`), "utf8");
  const [, solution] = /^solution\n((?:[$|].*\n)+)/m.exec(text);
  let shell = "shell 1";
  for (const command of solution.replace(/^\| ?/gm, "").split(/^\$ /m).slice(1)) {
    const { status } = await student.exec(command.trimEnd(), { shell });
    if (status === "holding") shell = "shell 2";
  }
  await student.byTestId("task-solved").waitFor();
}

for (const [index, lesson] of [...lessons, "paper-read-without"].entries()) {
  const student = await Student.open(browser, server.url, { query: `&mode=learn&homework=${lesson}` });
  const { page } = student;
  await student.byTestId("homework").getByLabel("Your name").fill("Ada");
  await student.atStep(1);
  const steps = await page.getByRole("button", { name: /^Step \d+:/ }).count();
  // Every fourth submission is unfinished. The choices are shuffled, so some answers are wrong.
  for (let step = 1; step <= steps - Number(index % 4 === 3); step += 1) {
    if (step > 1) await student.mainButton().dispatchEvent("click");
    await student.atStep(step);
    if (await page.getByRole("radio").count()) await page.getByRole("radio").first().click();
    if (await student.byTestId("task-goals").count()) await solveTask(student, lesson);
    else await student.finishStep();
  }
  await page.locator("[data-act=hand-in]").click();
  const download = page.waitForEvent("download");
  await page.getByRole("link", { name: "Save file" }).click();
  await (await download).saveAs(join(output, `${lesson}.homework`));
  await student.context.close();
}
await browser.close();
server.close();
