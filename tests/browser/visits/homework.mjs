// A teacher drafts a lesson from a session and assigns it. Students hand it in, and the teacher collects it.

import assert from "node:assert/strict";

import { codeEditor } from "../editor.mjs";
import { violations } from "../axe.mjs";
import { PHONE, Student } from "../lessons.mjs";
import { addFiles, download, openTab, rowsOf, summaryIs } from "../submissions.mjs";

const CLIPBOARD = { permissions: ["clipboard-read", "clipboard-write"] };

async function copyLink(user, label = "Copy link") {
  await user.page.evaluate(() => navigator.clipboard.writeText(""));
  await user.button(label).click();
  let link;
  await user.until(
    async () => (link = await user.page.evaluate(() => navigator.clipboard.readText())),
    "no link was copied",
  );
  return link;
}

async function assignAndCollect(browser, base) {
  const teacher = await Student.open(browser, base, { query: "&mode=playground", ...CLIPBOARD });
  await teacher.enter("etcdctl put tea green", "OK");
  await teacher.enter("etcdctl get tea --print-value-only", "green");
  await teacher.share();
  await teacher.chooseExport("Turn this session into a lesson");
  const field = codeEditor(teacher.page, "Lesson text");
  const draft = await field.inputValue();
  assert.match(draft, /\$ etcdctl put tea green\nexpect put tea = green\n[^]*expect printed green\n/);
  await field.fill(draft.replaceAll(/^# (ask|choice)/gm, "$1").replace(/A wrong answer.*/, "A wrong answer"));
  await teacher.byTestId("lesson-preview").getByText("What does the command print?").waitFor();
  await teacher
    .byTestId("lesson-preview")
    .getByText(/put tea green\s+OK/)
    .waitFor();
  await teacher.page.locator("[popovertarget=assign]").first().waitFor();
  assert.deepEqual(await violations(teacher.page), []);
  const reader = await Student.open(browser, base);
  const practice = await copyLink(teacher, "Copy practice link");
  await reader.page.goto(practice);
  await reader.finishStep();
  assert.equal(await reader.byTestId("homework").count(), 0);
  await reader.leave();
  const withoutQuery = await Student.open(browser, base);
  await withoutQuery.page.goto(base + new URL(practice).hash);
  await withoutQuery.finishStep();
  await withoutQuery.page.goto(`${base}#lesson-v1,abcd`);
  await withoutQuery.page.getByRole("alert").getByText("This lesson link is incomplete").first().waitFor();
  await withoutQuery.leave();
  await teacher.button("Assign as homework").click();
  const assignment = await copyLink(teacher);

  const student = await Student.open(browser, base, { viewport: PHONE, ...CLIPBOARD });
  await student.page.goto(assignment);
  await student.byTestId("homework").getByLabel("Your name").fill("=王小明");
  assert.equal(await student.button("Edit this lesson").count(), 0);
  assert.ok(await student.page.getByRole("button", { name: /^Step 2:/ }).isDisabled());
  await student.finishStep();
  await student.mainButton().dispatchEvent("click");
  await student.page.getByText("Choose an answer first").first().waitFor();
  await student.page.getByRole("radio", { name: "A wrong answer" }).click();
  await student.page.reload();
  await student.page.getByRole("radio", { name: "A wrong answer", checked: true }).waitFor();
  await student.finishStep();
  await student.page.getByRole("radio", { name: "A wrong answer", checked: true, disabled: true }).waitFor();
  assert.equal(await student.page.locator("[data-right], .quiz-result").count(), 0, "the right answer is marked");
  await student.mainButton().dispatchEvent("click");
  await student.page.getByLabel("Student ID").fill("007");
  await student.page.getByText("Steps done: 2 of 2. Questions answered: 1 of 1.").waitFor();
  assert.deepEqual(await violations(student.page), []);
  const [file, link] = [await download(student, "Save file"), await copyLink(student)];
  await student.button("Discard my answers…").dblclick();
  await student.button("Discard my answers…").click();
  await student.page.getByRole("button", { name: /^Yes, discard/ }).click();
  await student.atStep(1);
  assert.equal(await student.button("Edit this lesson").count(), 0);
  await student.page.goto(`${base}?lang=en&editor`);
  assert.doesNotMatch(await codeEditor(student.page, "Lesson text").inputValue(), /A wrong answer/);
  await student.leave();

  await teacher.page.goto(`${base}?lang=en&submissions`);
  await addFiles(teacher, {
    "a.homework": file.replaceAll("\n", "\r\n"),
    "b.homework": file.replace("answer 2 1", "answer 2 2"),
  });
  await summaryIs(teacher, "2 of 2 checked, 1 with problems");
  await teacher.page.getByLabel("Or paste links").fill([link, link.slice(0, -20), `Bob ${base}#v1,abc`].join("\n"));
  for (const isAfterReload of [false, true]) {
    if (isAfterReload) await teacher.page.reload();
    await summaryIs(teacher, "5 of 5 checked, 3 with problems");
    await openTab(teacher, "Problems (3)");
    const problems = (await rowsOf(teacher, "class-problems")).join("\n");
    for (const problem of [
      /b.homework \| =王小明 \| .*edited/,
      /#4 \| =王小明 \| .*cut off/,
      /#5: Bob.*shared session/,
    ]) {
      assert.match(problems, problem);
    }
  }
  await openTab(teacher, "Grades (1)");
  assert.match(await teacher.byTestId("grades").innerText(), /=王小明 007/);
  await openTab(teacher, "My lesson");
  const [row] = await rowsOf(teacher, "class-homework");
  assert.match(row, /^=王小明 \| 0\/1 \| ✗ A wrong answer \| 2\/2 \| 0 \| \d{4}-\d\d-\d\d \d\d:\d\d$/);
  assert.match(await teacher.byTestId("class-question").innerText(), /A wrong answer\s+1\s+✓ green\s+0/);
  assert.deepEqual(await violations(teacher.page), []);
  const lines = (await download(teacher, "Save every file's details")).trim().split("\r\n");
  assert.equal(lines.length, 6);
  assert.equal(lines[1], `"'=王小明","My lesson","verified",2,2,0,1,"A wrong answer",0,007,"","a.homework"`);
  assert.ok(lines.some((line) => line.startsWith(`"'=王小明","","duplicate of a.homework"`)));

  await teacher.button("Remove a.homework").click();
  await summaryIs(teacher, "5 of 5 checked, 3 with problems");
  await teacher.button("Yes, remove it").click();
  await summaryIs(teacher, "4 of 4 checked, 3 with problems");
  await teacher.leave();
}

async function sameTitle(browser, base) {
  const teacher = await Student.open(browser, base, { query: "&editor", ...CLIPBOARD });
  const quiz = ([right, wrong]) =>
    `format 8\ntitle Weekly quiz\nstep\ntitle Think\nask Is it safe?\nchoice ${right}\nchoice ${wrong}\n`;
  const handIn = async (choices) => {
    await teacher.page.goto(`${base}?lang=en&editor`);
    await codeEditor(teacher.page, "Lesson text").fill(`${quiz(choices)}$ put a 1\nexpect put a\n`);
    await teacher.byTestId("lesson-preview").getByText("Is it safe?").waitFor();
    await teacher.button("Assign as homework").click();
    const student = await Student.open(browser, base, CLIPBOARD);
    await student.page.goto(await copyLink(teacher));
    await student.byTestId("homework").getByLabel("Your name").fill("Ann");
    await student.page.getByRole("radio", { name: "Yes" }).click();
    await student.page.locator("[data-act=hand-in]").first().click();
    const file = await download(student, "Save file");
    await student.leave();
    return file;
  };
  const files = { "a.homework": await handIn(["Yes", "No"]), "b.homework": await handIn(["No", "Yes"]) };
  const scores = async (user) => (await rowsOf(user, "grades"))[0].split(" | ").sort();
  await teacher.page.goto(`${base}?lang=en&submissions`);
  await addFiles(teacher, files);
  await summaryIs(teacher, "2 of 2 checked, 0 with problems");
  assert.deepEqual(await scores(teacher), ["0", "1", "Ann"]);
  await teacher.leave();

  const assistant = await Student.open(browser, base, { query: "&submissions" });
  await addFiles(assistant, { "a.homework": files["a.homework"] });
  await summaryIs(assistant, "1 of 1 checked, 1 with problems");
  assert.match((await rowsOf(assistant, "class-problems")).join(), /add its .story file/);
  await addFiles(assistant, { "quiz.story": quiz(["Yes", "No"]) });
  await summaryIs(assistant, "1 of 1 checked, 0 with problems");
  await openTab(assistant, "Grades (1)");
  assert.deepEqual(await scores(assistant), ["1", "Ann"]);
  await assistant.leave();
}

async function assignmentsAreSeparate(browser, base) {
  const user = await Student.open(browser, base, { query: "&lesson=core-keys&goto=2" });
  const link = async () => {
    await user.page.goto(`${base}?lang=en&lesson=core-keys`);
    await user.page.locator(".player").waitFor();
    await user.share();
    await user.button("Assign as homework").click();
    return user.page.getByLabel("Assignment link").inputValue();
  };
  const step = (number) => user.page.getByRole("button", { name: new RegExp(`^Step ${number}:`) }).click();
  await user.page.getByRole("radio", { name: "Nothing at all" }).click();
  await user.page.reload();
  await user.page.getByRole("radio", { name: "Nothing at all", checked: true }).waitFor();
  await step(4);
  await user.enter("etcdctl del user/1/ --prefix", "2");
  await user.byTestId("task-solved").waitFor();
  await step(2);
  await user.page.getByRole("radio", { name: "Nothing at all", checked: true }).waitFor();
  await user.page.reload();
  await step(4);
  await user.byTestId("task-solved").waitFor();

  // The second link is made after the first was tried, which must leave the lesson as practice.
  for (let round = 0; round < 2; round++) {
    await user.page.goto(await link());
    await user.byTestId("homework").waitFor();
    await user.atStep(1);
    await step(4);
    await user.byTestId("task-goals").waitFor();
    assert.equal(await user.byTestId("task-solved").count(), 0);
    await user.enter("etcdctl del user/1/ --prefix", "2");
    await user.byTestId("task-solved").waitFor();
    await user.page.locator("[data-act=hand-in]").click();
    await user.page.getByText("Steps done: 1 of 4. Questions answered: 0 of 2. Tasks solved: 1 of 1.").waitFor();
  }
  await user.leave();
}

async function timeLimit(browser, base) {
  const student = await Student.open(browser, base, { query: "&homework=core-keys.1.4" });
  await student.enter("etcdctl del user/1/ --prefix", "2");
  await student.byTestId("task-solved").waitFor();
  // Members that are down make the hours pass quickly.
  await student.enter("sim kill 1; sim kill 2; sim kill 3; echo down; sleep 50000", "down");
  await student.page.evaluate(async () => (await window.etcdscopeReady).advance(50_001_000));
  await student.page.getByRole("alert").getByText("Your last command was undone").first().waitFor();
  await student.enter("etcdctl get user/2/name --print-value-only", "Cy");
  await student.page.locator("[data-act=hand-in]").click();
  await student.page.getByText("Tasks solved: 1 of 1.").waitFor();
  await student.leave();
}

async function answerIsFinal(browser, base) {
  const student = await Student.open(browser, base, { query: "&mode=learn&homework=partition" });
  await student.page.getByRole("radio", { name: /^An error/ }).check();
  await student.page.getByRole("radio", { name: /^OK/ }).check();
  await student.finishStep();
  await student.page.getByRole("button", { name: /^Step 1:/ }).click();
  await student.page.locator("#tour-button[data-finished=false]").waitFor();
  await student.page.getByRole("radio", { name: /^OK/, checked: true }).waitFor();
  assert.ok(await student.page.getByRole("radio", { name: /^An error/ }).isDisabled());

  await student.button("Hand in…").click();
  await student.page.getByText("Enter your name first.").waitFor();
  await student.button("Discard my answers…").click();
  await student.page.getByRole("button", { name: /^Yes, discard/ }).click();
  await student.byTestId("homework").waitFor({ state: "detached" });

  await student.page.goto(`${base}?lang=en&mode=learn&homework=custom#lesson-v1,abcd`);
  await student.page.getByRole("alert").getByText("This homework link is incomplete").first().waitFor();
  await student.leave();
}

/** These lessons need a snapshot, a Go program, or a disabled rule when they are replayed. */
async function lessonsWithResources(browser, base) {
  const user = await Student.open(browser, base);
  const files = {};
  for (const lesson of ["pods", "go-register", "paper-read-without"]) {
    await user.page.goto(`${base}?lang=en&mode=learn&homework=${lesson}`);
    await user.byTestId("homework").getByLabel("Your name").fill("Ada");
    if (await user.page.getByRole("radio").count()) await user.page.getByRole("radio").first().click();
    await user.finishStep();
    await user.page.locator("[data-act=hand-in]").click();
    files[lesson] = await download(user, "Save file");
  }
  await user.page.goto(`${base}?lang=en&submissions`);
  await addFiles(user, files);
  await summaryIs(user, "3 of 3 checked, 0 with problems");
  const [, ...lines] = (await download(user, "Save every file's details")).trim().split("\r\n");
  for (const line of lines) assert.match(line, /^"Ada","[^"]+","verified",1,/);
  await user.leave();
}

async function editor(browser, base) {
  const author = await Student.open(browser, base, { query: "&editor" });
  const field = codeEditor(author.page, "Lesson text");
  assert.ok((await field.boundingBox()).width > 600);
  const text = "title Mine\nstep\ntitle One\n$ etcdctl put a 1\nexpect put b\n";
  await field.fill(text);
  await author.page.getByRole("alert").getByText("Line 5: this condition is not met").first().waitFor();
  assert.equal((await author.page.locator(".code-line[data-at=wrong]").innerText()).trim(), "expect put b");
  await author.button("Keyword reference").click();
  await author.byTestId("lesson-reference").getByText("failed with a timeout").waitFor();
  await author.page.reload();
  assert.equal(await field.inputValue(), text);

  await author.tab("Playground").click();
  await author.enter("etcdctl put c 1", "OK");
  await author.share();
  await author.chooseExport("Turn this session into a lesson");
  await author.chooseFromMenu("My work");
  await author.page.getByRole("button", { name: /^Mine/ }).click();
  await author.until(async () => (await field.inputValue()) === text, "the replaced draft is lost");
  await author.leave();
}

export const visits = [
  ["homework: quizzes with one title get their own columns and answer keys", sameTitle, { full: true }],
  ["homework: assignments and practice share nothing, and keep their own work", assignmentsAreSeparate],
  ["homework: a command that crosses the time limit is undone", timeLimit, { full: true }],
  ["homework: a lesson is drafted from a session, assigned, handed in and collected", assignAndCollect],
  ["homework: an answer is final once its step has run", answerIsFinal, { full: true }],
  [
    "homework: lessons with a snapshot, a Go program or a disabled rule are checked",
    lessonsWithResources,
    { full: true },
  ],
  ["lesson editor: errors appear while typing, and drafts are never lost", editor, { full: true }],
];
