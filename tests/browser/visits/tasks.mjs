// The core course: its tasks, its questions, its ending, and tasks that a teacher writes.

import assert from "node:assert/strict";

import { codeEditor } from "../editor.mjs";
import { violations } from "../axe.mjs";
import { LESSONS, PHONE, Student } from "../lessons.mjs";
import { addFiles, download, rowsOf } from "../submissions.mjs";

const CORE = LESSONS.filter((name) => name.startsWith("core-"));

async function type(student, line) {
  await student.page.locator("#command").fill(line);
  await student.page.keyboard.press("Enter");
}

async function firstLesson(browser, base) {
  const student = await Student.open(browser, base, { query: "&mode=lessons" });
  await student.byTestId("continue").getByText("Start the course").click();
  for (const step of [1, 2, 3]) {
    await student.atStep(step);
    if (step === 2) await student.page.getByRole("radio", { name: /key not found/ }).check();
    await student.finishStep();
    if (step === 2) await student.byTestId("choice-feedback").getByText("still succeeds").first().waitFor();
    await student.mainButton().click();
  }
  await student.byTestId("task-goals").waitFor();
  await type(student, "");
  await type(student, "etcdctl del user/1 --prefix");
  await student.byTestId("task-feedback").getByText("User 10").first().waitFor();
  assert.equal(await student.page.locator(".command-card, .task-hints li").count(), 0);
  assert.deepEqual(await violations(student.page), []);
  await student.page.reload();
  await student.byTestId("task-feedback").waitFor();
  for (const step of [3, 4]) {
    await student.byTestId(`step-${step}`).getByRole("button").click();
    await student.atStep(step);
  }
  await student.byTestId("task-feedback").waitFor();
  await student.button("Undo").click();
  await type(student, "etcdctl del user/1/a user/1/z");
  await student.byTestId("task-solved").getByText("Solved!").waitFor();
  assert.equal(await student.byTestId("recap").locator("li").count(), 3);
  await student.button("All lessons").click();
  assert.match(await student.byTestId("next-lesson").innerText(), /What is a revision/);
  await student.leave();
}

async function editsTransaction(browser, base) {
  const student = await Student.open(browser, base, { viewport: PHONE, query: "&lesson=core-transactions&goto=4" });
  const prompt = student.page.locator("#command");
  await student.page.locator(".task-examples summary").click();
  await student.page.locator(".task-examples button", { hasText: "value(" }).click();
  assert.match(await prompt.inputValue(), /^etcdctl txn <<EOF\nvalue[^]*EOF$/);
  for (const name of ["else", "then", "if"]) await student.page.getByRole("textbox", { name, exact: true }).fill("");
  await student.page.keyboard.type('value("ann") = "100"\nvalue("bob") = "20"\n\nput ann 70\nput bob 50\n\n');
  await student.byTestId("task-solved").waitFor();
  await student.leave();
}

async function ending(browser, base) {
  const saved = `etcdscope-lessons ${CORE.map((name) => `${name}=${name === "core-redis" ? 3 : 4}`).join(" ")}`;
  const prepare = (page) => page.addInitScript((text) => localStorage.setItem("etcdscope.lessons", text), saved);
  const student = await Student.open(browser, base, { query: "&mode=lessons", prepare });
  await student.byTestId("continue").waitFor();
  assert.equal(await student.byTestId("course-ending").count(), 0);
  await student.byTestId("continue").click();
  await student.finishStep();
  await student.button("Try it yourself").waitFor();
  await student.button("Finish").click();
  await student.byTestId("course-ending").waitFor();
  assert.deepEqual(await violations(student.page), []);
  await student.page.getByRole("link", { name: /Test yourself/ }).click();
  await student.byTestId("puzzle-map").waitFor();
  await student.leave();
}

async function majorities(browser, base) {
  const student = await Student.open(browser, base, { query: "&lesson=core-elections&goto=3" });
  const picture = student.byTestId("majorities");
  await student.button("5 members").click();
  await picture.getByText("3 + 3 is more than 5").waitFor();
  assert.deepEqual(await picture.locator("[data-shared=true] span").allInnerTexts(), ["infra3"]);
  await student.button("infra3: Voted").click();
  await picture.getByText("Too few votes").waitFor();
  assert.deepEqual(await violations(student.page), []);
  await student.leave();
}

async function ownTasksAsHomework(browser, base) {
  const task = (key) => `step\ntask\ntitle Delete ${key}\nsetup\n$ put ${key} 1\nexpect not there ${key}\ngoal No more ${key}\nsolution\n$ del ${key}\n`;
  const user = await Student.open(browser, base, { query: "&mode=lessons", permissions: ["clipboard-read", "clipboard-write"] });
  await user.button("Write your own lesson").click();
  await codeEditor(user.page, "Lesson text").fill(`format 4\ntitle Mine\n${task("tea")}${task("milk")}`);
  await user.byTestId("lesson-preview").getByText("No more milk").waitFor();
  await user.button("Assign as homework").click();
  await user.button("Copy link").click();
  await user.page.goto(await user.page.evaluate(() => navigator.clipboard.readText()));
  await user.byTestId("homework").getByLabel("Your name").fill("Ann");
  await user.button("Skip to the next task").click();
  for (const key of ["milk", "tea"]) {
    await user.byTestId("task-goals").getByText(key).waitFor();
    assert.equal(await user.button("Solution").count(), 0);
    await type(user, `del ${key[0]} --prefix`);
    await user.byTestId("task-solved").waitFor();
    await (key === "milk" ? user.button("Back") : user.mainButton()).click();
  }
  await user.byTestId("task-goals").getByText("milk").waitFor();
  await user.byTestId("task-solved").waitFor();
  await user.mainButton().click();
  await user.page.getByText("Steps done: 2 of 2. Tasks solved: 2 of 2.").waitFor();
  const file = await download(user, "Save file");
  await user.page.goto(`${base}?lang=en&submissions`);
  await addFiles(user, { file });
  await user.until(async () => (await rowsOf(user, "grades"))[0] === "Ann | 2", "the grade book has another score");
  await user.leave();
}

async function promptInView(browser, base) {
  const user = await Student.open(browser, base, { query: "&editor", permissions: ["clipboard-read", "clipboard-write"] });
  await user.button("New task").click();
  await user.button("Assign as homework").click();
  await user.button("Copy link").click();
  await user.page.setViewportSize({ width: 390, height: 664 });
  await user.page.goto(await user.page.evaluate(() => navigator.clipboard.readText()));
  await user.byTestId("task-goals").waitFor();
  const isUncovered = () =>
    user.prompt().evaluate((field) => {
      const { x, y, width, height } = field.getBoundingClientRect();
      return document.elementFromPoint(x + width / 2, y + height / 2) === field;
    });
  await user.until(isUncovered, "the prompt is covered");
  await type(user, "sim restart infra3");
  await user.until(isUncovered, "the prompt is covered after a command");
  await user.leave();
}

async function article(browser, base) {
  const page = await browser.newPage();
  await page.goto(new URL("lessons/core-keys.en.html", base).href);
  const solution = page.getByText("spares user 10");
  assert.ok(await page.locator(".task").getByText("User 1’s keys are gone").isVisible());
  assert.ok(!(await solution.isVisible()));
  await page.getByText("Show a solution").click();
  assert.ok(await solution.isVisible());
  assert.equal(await page.locator("#recap li").count(), 3);
  await page.close();
}

export const visits = [
  ["tasks: on a phone, the prompt is in view below a picture of five members", promptInView],
  ["tasks: a wrong attempt is explained, survives a reload and is undone", firstLesson],
  ["tasks: Enter adds a line inside a transaction", editsTransaction],
  ["tasks: the last solution leads to the course's ending", ending],
  ["tasks: two majorities overlap in the picture", majorities],
  ["tasks: a teacher's own tasks work as homework, in any order and without a solution", ownTasksAsHomework],
  ["tasks: an article shows the task and the recap, and hides the solution", article],
];
