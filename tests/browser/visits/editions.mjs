// Sessions and homework that began with an earlier edition of a lesson continue in today's lesson.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { deflateRawSync } from "node:zlib";

import { api } from "../api.mjs";
import { Student } from "../lessons.mjs";
import { nativeHash } from "../native-hash.mjs";

const read = (path) => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");
const releasedHomework = (lesson) => read(`data/homework/2926b7da/${lesson}.homework`);
const scriptOf = (homework) => [...homework.matchAll(/^\| ?(.*\n)/gm)].map(([, line]) => line).join("");

/** The queue lesson had three steps in its first edition. */
const CURRENT_STEPS = read("../src/app/lesson/src/course/queue.story").match(/^step$/gm).length;

function hasSteps(user, count) {
  const steps = user.page.getByRole("button", { name: /^Step \d+:/ });
  return user.until(async () => (await steps.count()) === count, `the lesson does not have ${count} steps`);
}

async function savedSession(browser, base) {
  const link = deflateRawSync(scriptOf(releasedHomework("queue"))).toString("base64url");
  const user = await Student.open(browser, base, { query: `&mode=lessons#v1,${link}` });
  await hasSteps(user, CURRENT_STEPS);
  await user.page.locator("[data-testid=step-1][data-state=done]").waitFor();
  await user.leave();
}

/** The second edition of core-watches has four steps, and later ones have five. */
async function finishedEarlierEdition(browser, base) {
  // A link's script must end with its hash, which comments follow in homework.
  const script = scriptOf(read("data/homework/c4f3c87b/core-watches.homework")).replaceAll(/^#.*\n/gm, "");
  const link = deflateRawSync(script).toString("base64url");
  const user = await Student.open(browser, base, { query: `&mode=lessons#v1,${link}` });
  await hasSteps(user, 5);
  await user.byTestId("task-solved").waitFor();
  // Looking at someone's link completes nothing.
  assert.equal(await user.page.evaluate(() => localStorage.getItem("etcdscope.lessons")), null);
  await user.page.evaluate(() => localStorage.setItem("etcdscope.lessons", "etcdscope-lessons core-watches=4"));
  await user.button("All lessons").click();
  await user.byTestId("lesson-core-watches").getByText("5 of 5").waitFor({ state: "attached" });
  await user.leave();
}

async function handIn(browser, base, { name, storedAnswers, steps }) {
  const prepare = (page) =>
    storedAnswers &&
    page.addInitScript((answers) => (localStorage["etcdscope.homework.queue"] ??= answers), storedAnswers);
  const student = await Student.open(browser, base, { query: "&mode=learn&homework=queue", prepare });
  await student.byTestId("homework").getByLabel("Your name").fill(name);
  await student.finishStep();
  await student.page.reload();
  await hasSteps(student, steps);
  await student.page.locator("[data-act=hand-in]").click();
  const download = student.page.waitForEvent("download");
  await student.page.getByRole("link", { name: "Save file" }).click();
  const file = readFileSync(await (await download).path(), "utf8");
  await student.leave();
  return file;
}

async function mixedClass(browser, base) {
  const begun = await handIn(browser, base, { name: "Bo", storedAnswers: "1 1:0:1", steps: CURRENT_STEPS });
  const fresh = await handIn(browser, base, { name: "Cy", steps: CURRENT_STEPS });
  assert.match(begun, /^answer 2 1$/m);

  const teacher = await Student.open(browser, base, { query: "&submissions" });
  const toFile = (text, index) => ({ name: `${index}.homework`, mimeType: "text/plain", buffer: Buffer.from(text) });
  await teacher.page.getByLabel("Open files…").setInputFiles([releasedHomework("queue"), begun, fresh].map(toFile));
  await teacher.page.locator(".class-summary").getByText("3 of 3 checked, 0 with problems", { exact: true }).waitFor();
  const tables = [];
  for (let index = 1; index < (await teacher.page.getByRole("tab").count()); index++) {
    await teacher.page.getByRole("tab").nth(index).click();
    const rows = await teacher
      .byTestId("class-homework")
      .locator("tbody tr")
      .evaluateAll((all) => all.map(({ cells }) => `${cells[0].textContent} ${cells[cells.length - 4].textContent}`));
    tables.push(rows);
  }
  assert.deepEqual(tables.flat().sort(), ["Ada 2/3", `Bo 1/${CURRENT_STEPS}`, `Cy 1/${CURRENT_STEPS}`]);
  await teacher.leave();
}

/** That release kept one session for the whole attempt, and its browser has none of it open. */
async function begunInFirstRelease(browser, base) {
  const prepare = (page) =>
    page.addInitScript(
      (script) => {
        localStorage["etcdscope.homework.core-keys"] ??= "1 1:0:1";
        localStorage["etcdscope.homework.core-keys.session"] ??= script;
      },
      scriptOf(read("data/homework/206b9e22/core-keys.homework")),
    );
  const student = await Student.open(browser, base, { query: "&homework=core-keys", prepare });
  await student.byTestId("task-solved").waitFor();
  await student.page.getByRole("button", { name: /^Step 1:/ }).click();
  await student.atStep(1);
  await student.page.locator("[data-act=hand-in]").click();
  await student.page.getByText("Steps done: 4 of 4. Questions answered: 1 of 2. Tasks solved: 1 of 1.").waitFor();
  await student.leave();
}

async function ddMatchesNativeBuild(browser, base) {
  const user = await Student.open(browser, base, { query: "&mode=workbench" });
  await api(user.page).open(read("scripts/released/dd.txt"));
  assert.equal(await user.hash(), nativeHash(read("scripts/released/dd.txt")));
  await user.leave();
}

export const visits = [
  ["editions: a saved session continues in today's lesson", savedSession],
  ["editions: finishing an edition with fewer steps completes the lesson", finishedEarlierEdition],
  ["editions: homework of two editions is graded separately", mixedClass, { full: true }],
  ["editions: homework that was begun in the first release still counts", begunInFirstRelease, { full: true }],
  ["editions: a session that runs dd has the same hash as natively", ddMatchesNativeBuild, { replay: true }],
];
