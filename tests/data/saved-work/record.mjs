// Saves the files and links that students and a teacher make with a published build, and what that build shows for them.
//
//   node tests/data/saved-work/record.mjs DIST OUTPUT_DIR [session|progress|sheets|homework|students|teacher]…
//
// tests/README.md lists the files. scripts/README.md lists this among the steps of a release.

import { mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { serve } from "../../../scripts/server.mjs";
import { api } from "../../browser/api.mjs";
import { launch } from "../../browser/browser.mjs";
import { codeEditor } from "../../browser/editor.mjs";
import { Student } from "../../browser/lessons.mjs";
import { downloadBy, lectureOf, outcomeOf, run, storageOf, workOf } from "../../browser/recordings.mjs";
import { addFiles, download } from "../../browser/submissions.mjs";

const [dist, output, ...wanted] = process.argv.slice(2);
if (!output) throw new Error("usage: record.mjs DIST OUTPUT_DIR [PART]…");
const [server, browser] = [await serve(dist), await launch()];
mkdirSync(output, { recursive: true });

const LESSON = `title Tea 茶
step
title Write
say Store a key.
$ etcdctl put tea green
expect put tea = green
step
title Read
say Read it back.
$ etcdctl get tea --print-value-only
expect printed green
ask What does it print?
choice green
choice black
`;

const save = (name, text) => writeFileSync(join(output, name), text);
const saveLines = (name, lines) => save(name, `${lines.join("\n")}\n`);
const saveJson = (name, value) => saveLines(name, [JSON.stringify(value, null, 2)]);
const saveLink = (name, link) => saveLines(name, [link.replace(server.url, "")]);

const open = (query) =>
  Student.open(browser, server.url, { query: `&${query}`, permissions: ["clipboard-read", "clipboard-write"] });

async function visit(user, query) {
  await user.page.goto(`${server.url}?lang=en&${query}`);
  await user.loaded();
}

async function copy(user, label) {
  await user.page.evaluate(() => navigator.clipboard.writeText(""));
  await user.button(label).click();
  let text;
  await user.until(
    async () => (text = await user.page.evaluate(() => navigator.clipboard.readText())),
    "nothing was copied",
  );
  return text;
}

/** Gives an input between two simultaneous events, so that its line in the script has an event count. */
async function inputBetweenEvents(user, line) {
  const app = api(user.page);
  for (const shell of ["writer", "reader"]) await app.exec("true", { shell });
  for (const shell of ["writer", "reader"]) await app.type(shell, "sleep 1\n");
  const isWaiting = async (shell) => (await app.output(shell)).status === "running";
  for (let steps = 0; steps < 1000 && (await isWaiting("writer")) && (await isWaiting("reader")); steps += 1)
    await app.exec("sim step");
  await app.exec(line);
}

/** A session with a lease, a file, faults, two branches, a question and a playhead in the past. */
async function session() {
  const user = await open("mode=playground");
  const { page } = user;
  await run(user, `etcdctl put 租约 "a b" --lease=$(etcdctl lease grant 600 | cut -d' ' -f2); echo mine > note`);
  await page.getByRole("button", { name: /^Pause( time)?$/ }).click();
  await inputBetweenEvents(user, "etcdctl put between events");
  const fork = await api(page).position();
  await run(user, "sim kill infra3; etcdctl put branch main; etcdctl del between; etcdctl compact 3");
  const main = await outcomeOf(page);
  await api(page).seek(fork);
  await api(page).fork("other");
  await run(user, "etcdctl put branch other");
  const playhead = await api(page).position();
  await run(user, "etcdctl put file $(cat note)");
  const other = await outcomeOf(page);
  await api(page).seek(playhead);
  saveLines("session.outcome", [...(await outcomeOf(page)), "", ...main, "", ...other]);

  await user.prompt().fill("# Why 3?");
  await page.keyboard.press("Enter");
  await user.button("Share").click();
  await user.button("At this moment").click();
  await page.getByLabel(/^Include the other branch/).check();
  saveLink("session.link", await copy(user, "Copy link"));
  await user.button("Export").click();
  save("session.script", await download(user, "Save script"));
}

async function progress() {
  const user = await open("mode=lessons");
  const lessons = { quorum: 1, txn: 2, leases: 3 };
  for (const [lesson, steps] of Object.entries(lessons)) {
    await visit(user, `lesson=${lesson}`);
    await finishSteps(user, steps);
  }
  await visit(user, "mode=lessons");
  save("progress.txt", await download(user, "Save progress"));
}

async function finishSteps(user, count, choice = 0) {
  for (let step = 1; step <= count; step += 1) {
    if (step > 1) await user.mainButton().dispatchEvent("click");
    await user.atStep(step);
    if (await user.page.getByRole("radio").count()) await user.page.getByRole("radio").nth(choice).click();
    await user.finishStep();
  }
}

async function fillSheet(user, name, student, explanation) {
  await visit(user, `sheet=${name}`);
  const sheet = user.byTestId("sheet");
  await sheet.getByLabel("Your name").fill(student);
  for (const field of await sheet.getByRole("spinbutton").all()) await field.fill("3");
  await user.button("Measure").click();
  await sheet.getByRole("img").first().waitFor();
  await sheet.getByLabel("Your explanation").fill(explanation);
}

async function sheets() {
  for (const [name, student, explanation] of [
    ["leader", "Ada", "The followers wait.\nThen they vote."],
    ["stale", "Ada", ""],
    ["partition", "王小明", "=1+1 <b>\n多数派"],
    ["alone", "Bob", "The survivor was behind."],
  ]) {
    const user = await open("");
    await fillSheet(user, name, student, explanation);
    save(`${name}.sheet`, await download(user, "Save lab sheet"));
    if (name === "leader") saveLink("sheet.link", await copy(user, "Copy link"));
    await user.context.close();
  }
  const solution = [
    "export ETCDCTL_ENDPOINTS=127.0.0.1:2379,127.0.0.1:22379,127.0.0.1:32379",
    "etcdctl compaction $(etcdctl get / --prefix --limit=1 -w json | jq .header.revision)",
    "etcdctl defrag --cluster",
    "etcdctl alarm disarm",
  ];
  for (const [name, student, lines] of [
    ["full-3", "Ada", solution],
    ["replace-any", "Bob", ["etcdctl member list"]],
  ]) {
    const user = await open(`sheet=${name}`);
    const sheet = user.byTestId("sheet");
    await sheet.getByLabel("Your name").fill(student);
    await user.button("Begin").click();
    await sheet.locator(".wanted").waitFor();
    for (const line of lines) await user.exec(line, { shell: "exam" });
    await user.button("Submit").click();
    await sheet.getByLabel("Your explanation").fill("I looked first.");
    save(`${name}.sheet`, await download(user, "Save lab sheet"));
    await user.context.close();
  }
}

async function handIn(user, student, id) {
  await user.page.locator("[data-act=hand-in]").first().click();
  await user.page.locator("#hand-in").getByLabel("Your name").fill(student);
  if (id) await user.page.getByLabel("Student ID").fill(id);
  return download(user, "Save file");
}

/** The kinds of homework that tests/data/homework lacks: a teacher's own lesson and puzzle, and a task alone. */
async function homework() {
  const teacher = await open("editor");
  const assign = async () => {
    await teacher.button("Assign as homework").click();
    return copy(teacher, "Copy link");
  };
  const follow = async (link) => {
    const user = await open("");
    await user.page.goto(link);
    await user.loaded();
    return user;
  };
  await codeEditor(teacher.page, "Lesson text").fill(LESSON);
  await teacher.byTestId("lesson-preview").getByText("What does it print?").waitFor();
  saveLink("practice.link", await copy(teacher, "Copy practice link"));
  const assignment = await assign();
  saveLink("assignment.link", assignment);
  // The link hides the right answers, so grading needs the lesson.
  save("own-lesson.story", LESSON);
  for (const [file, student, id, choice] of [
    ["own-lesson", "王小明", "007", 0],
    ["own-lesson-2", "Bob", "", 1],
  ]) {
    const user = await follow(assignment);
    await user.byTestId("homework").getByLabel("Your name").fill(student);
    await finishSteps(user, 2, choice);
    save(`${file}.homework`, await handIn(user, student, id));
    if (choice === 0) saveLink("homework.link", await copy(user, "Copy link"));
    await user.context.close();
  }

  await visit(teacher, "editor");
  await teacher.button("New puzzle").click();
  const puzzler = await follow(await assign());
  await puzzler.byTestId("node-infra1").click();
  await puzzler.page.getByRole("menuitem", { name: "Power off infra1" }).click();
  await puzzler.page.locator("[data-move=wait]").click();
  save("own-puzzle.homework", await handIn(puzzler, "Ada"));

  await visit(teacher, "lesson=core-keys");
  await teacher.button("Assign as homework").click();
  await teacher.page.getByLabel(/^Only the task/).check();
  const user = await follow(await copy(teacher, "Copy link"));
  await user.page.getByRole("button", { name: /^Hint 1/ }).click();
  await inputBetweenEvents(user, "etcdctl del user/1/ --prefix");
  await user.byTestId("task-solved").waitFor();
  save("event-count.homework", await handIn(user, "Ada"));
}

/** Ada and Bob have left with the files of *Next student*, and Cy is at the computer. */
async function students() {
  const user = await open("");
  const files = {};
  for (const [student, id, steps] of [
    ["Ada", "001", 3],
    ["Bob", "", 2],
    ["Cy", "003", 1],
  ]) {
    if (student !== "Bob") {
      await fillSheet(user, "leader", student, `${student} explains.`);
      files[`${student}.sheet`] = await download(user, "Save lab sheet");
    }
    await visit(user, "mode=learn&homework=core-keys");
    await user.byTestId("homework").getByLabel("Your name").first().fill(student);
    await finishSteps(user, steps, student === "Ada" ? 0 : 1);
    files[`${student}.homework`] = await handIn(user, student, id);
    if (student === "Cy") break;
    files[`${student}.json`] = await downloadBy(user.page, user.button("Next student…"));
    await Promise.all([user.page.waitForEvent("load"), user.page.locator("[data-act=clear-student]").click()]);
  }
  await user.page.goto(`${server.url}icon.png`);
  saveJson("students.json", { files, ...(await storageOf(user.page)) });
}

/** The teacher grades the files above, writes a lesson and a lecture, and exports everything. */
async function teacher() {
  const user = await open("submissions");
  const { page } = user;
  const names = readdirSync(output).filter((name) => /\.(homework|sheet)$/.test(name));
  const files = Object.fromEntries(names.map((name) => [name, readFileSync(join(output, name), "utf8")]));
  await addFiles(user, { "own-lesson.story": LESSON, ...files, "notes.txt": "not a submission" });
  await page
    .getByText(`${names.length + 1} of ${names.length + 1} checked`)
    .first()
    .waitFor();
  save("grades.csv", await download(user, "Save grades as CSV"));
  save("details.csv", await download(user, "Save every file's details"));

  await visit(user, "lesson=quorum");
  await finishSteps(user, 1);
  await visit(user, "editor");
  await codeEditor(page, "Lesson text").fill(LESSON);
  await user.byTestId("lesson-preview").getByText("What does it print?").waitFor();
  await visit(user, "mode=playground&members=5");
  await run(user, "sim kill infra5; etcdctl put price 10");

  await visit(user, "plan=intro");
  await page.getByLabel("First step").first().selectOption("2");
  await user.button("Your own text").click();
  await page.getByRole("textbox", { name: "Your own text" }).fill("Week_1 ~ 再见\n- Why?\n> Because");
  for (const name of ["Playground, as it is now", /^Tea/, /^Homework · Tea/])
    await page.locator(".plan__additions").getByRole("button", { name }).click();
  await page.getByRole("textbox", { name: "Demonstration" }).fill("One down");
  for (const [index, text] of [
    [0, "Greet the class_first ~n 你好"],
    [-3, "Ask who is down.\nWait for a guess."],
  ]) {
    const notes = page.locator(".plan__notes").nth(index);
    await notes.locator("summary").click();
    await notes.locator("textarea").fill(text);
  }
  const link = await copy(user, "Copy lecture link");
  saveLink("lecture.link", link);
  saveLines("lecture.outcome", await lectureOf(page));
  const recipient = await open("");
  await recipient.page.goto(link);
  await recipient.button("Exit presentation").click();
  saveLines("lecture-link.outcome", await lectureOf(recipient.page));
  await recipient.context.close();

  await visit(user, "work");
  saveLines("work.outcome", await workOf(page));
  save("work.json", await download(user, "Export everything"));
  await page.goto(`${server.url}icon.png`);
  saveJson("teacher.json", await storageOf(page));
}

for (const part of [session, progress, sheets, homework, students, teacher]) {
  if (wanted.length === 0 || wanted.includes(part.name)) await part();
  await Promise.all(browser.contexts().map((context) => context.close()));
}
await browser.close();
server.close();
