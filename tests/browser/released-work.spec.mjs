// The lectures, grade books, exported work, progress and links of each release open as they did in that release.
// See ../data/saved-work/record.mjs.

import { readFileSync, readdirSync } from "node:fs";

import { watchErrors } from "./page-errors.mjs";
import { expect, test } from "./playwright/fixtures.mjs";
import { downloadBy, fillStorage, lectureOf, outcomeOf, tierOf, workOf } from "./recordings.mjs";
import { download } from "./submissions.mjs";

const RECORDINGS = new URL("../data/saved-work/", import.meta.url);

/** The files that hold expected results, and those that tests/native/released_work.rs opens. */
const NOT_OPENED_HERE =
  /^(session|lecture|lecture-link|work)\.outcome$|^(grades|details)\.csv$|\.(homework|sheet|story)$|^session\.script$/;

const upload = (name, text) => ({ name, mimeType: "text/plain", buffer: Buffer.from(text) });

/** Returns one object for each row, with the cells that are not empty. */
function parseCsv(text) {
  const rows = [[]];
  for (const [, quoted, plain, end] of text.slice(1).matchAll(/(?:"((?:[^"]|"")*)"|([^,\r\n]*))(,|\r?\n)/gy)) {
    rows.at(-1).push(quoted?.replaceAll('""', '"') ?? plain);
    if (end !== ",") rows.push([]);
  }
  const [headings, ...body] = rows.slice(0, -1);
  return body.map((row) => Object.fromEntries(row.map((cell, at) => [headings[at], cell]).filter(([, cell]) => cell)));
}

/** Removes what says how a result was checked. An earlier release's lab sheet is not run again. */
const withoutChecks = (row) =>
  Object.fromEntries(
    Object.entries(row).filter(
      ([heading, cell]) => !/^Rerun |^Measured again|not re-checked/.test(heading) && cell !== "matches",
    ),
  );

async function expectGradeBook(page, release) {
  await page.goto("?lang=en&submissions");
  const details = parseCsv(release.read("details.csv"));
  await expect(page.locator(".class-summary")).toContainText(`${details.length} of ${details.length} checked`);
  if (release.has("grades.csv"))
    expect(parseCsv(await download({ page }, "Save grades as CSV")).map(withoutChecks)).toEqual(
      parseCsv(release.read("grades.csv")),
    );
  const rows = parseCsv(await download({ page }, "Save every file's details"));
  expect(rows).toEqual(expect.arrayContaining(details.map((row) => expect.objectContaining(withoutChecks(row)))));
}

/** Release 474a7b4b did not store its table, and worded it differently. */
async function expectSheets(page, release) {
  const numbersAndTexts = (text) =>
    parseCsv(text)
      .filter((row) => Object.keys(row).some((heading) => heading.startsWith("Measured")))
      .map((row) =>
        Object.entries(row).filter(([heading]) => /^(Name|Predicted|Measured(?! again)|Explanation)/.test(heading)),
      );
  const sheets = release.files.filter((file) => file.endsWith(".sheet"));
  await page.goto("?lang=en&submissions");
  await page.getByLabel("Open files…").setInputFiles(sheets.map(release.upload));
  await expect(page.locator(".class-summary")).toHaveText(
    `${sheets.length} of ${sheets.length} checked, 0 with problems`,
  );
  const table = await download({ page }, "Save every file's details");
  expect(numbersAndTexts(table)).toEqual(numbersAndTexts(release.read("details.csv")));
}

/** This step of `core-watches` is now a part of the step before it (src/app/lesson/src/stored/names.rs). */
const MERGED_STEP = '  step "Try again with a revision"';

async function expectLecture(page, release, file = "lecture.outcome") {
  await expect.poll(() => lectureOf(page)).toEqual(release.lines(file).filter((line) => line !== MERGED_STEP));
}

async function expectTeachersWork(page, release) {
  await expect
    .poll(() => workOf(page))
    .toEqual(release.has("work.outcome") ? release.lines("work.outcome") : ["draft Tea 茶"]);
  if (release.has("work.outcome")) {
    await page.getByTestId("work-lecture").locator("button.list__row").click();
    await expectLecture(page, release);
  }
  await page.goto("?lang=en&mode=lessons");
  await expect(page.getByTestId("lesson-core-elections")).toContainText("1 of 4");
  await expectGradeBook(page, release);
}

/** Returns the lines that the student contributed. */
const studentsLines = (text) => text.match(/^(name|answer|predicted|measured|explanation) .*|student-id .*/gm).sort();

/** Checks that a student hands in the same as with the release, and returns the homework. *Hand in* stays open. */
async function expectStudentsWork(page, files, student) {
  const [sheet, homework] = [files[`${student}.sheet`], files[`${student}.homework`]];
  if (sheet) {
    await page.goto("?lang=en&sheet=leader");
    // Today's sheet also has the student ID.
    const saved = await download({ page }, "Save lab sheet");
    expect(studentsLines(saved)).toEqual(expect.arrayContaining(studentsLines(sheet)));
  }
  await page.goto(`?lang=en&mode=learn&homework=${/^lesson (.*)/m.exec(homework)[1]}`);
  await page.locator("[data-act=hand-in]").click();
  await page.getByRole("link", { name: "Save file" }).waitFor();
  const retired = page.getByRole("button", { name: "Save the earlier lesson’s file" });
  const handedIn = await ((await retired.count()) ? downloadBy(page, retired) : download({ page }, "Save file"));
  expect(studentsLines(handedIn)).toEqual(studentsLines(homework));
  return handedIn;
}

/** Returns the work that release f0e717eb kept in the browser under a student's name. */
async function downloadSetAside(page, student) {
  await page.locator("#hand-in").getByLabel("Your name").fill(student);
  return downloadBy(page, page.getByRole("button", { name: "Download earlier answers" }));
}

/** Checks that a link hands in the same as a file, which the grade book then recognizes as a copy. */
const handsIn = (link, file) => async (page, release) => {
  await page.goto(release.link(link));
  await expect(page.locator(".class-summary")).toContainText("1 of 1 checked");
  const lessons = release.files.filter((name) => name.endsWith(".story"));
  await page.getByLabel("Open files…").setInputFiles([...lessons, file].map(release.upload));
  await expect(page.locator(".class-summary")).toContainText("2 of 2 checked, 0 with problems");
  await expect(page.getByRole("tab", { name: "Identical files (1)" })).toBeVisible();
};

const opensLesson = (link, homeworkCount) => async (page, release) => {
  await page.goto(release.link(link));
  await expect(page.locator(".player")).toContainText("Store a key.");
  await expect(page.getByTestId("homework")).toHaveCount(homeworkCount);
};

/** How to check each recorded file. */
const CHECKS = {
  async "teacher.json"(page, release) {
    await fillStorage(page, JSON.parse(release.read("teacher.json")));
    await page.goto("?lang=en&work");
    await expectTeachersWork(page, release);
  },
  async "work.json"(page, release) {
    await page.goto("?lang=en&work");
    await page.getByLabel("Import…").setInputFiles(release.upload("work.json"));
    await expectTeachersWork(page, release);
  },
  async "students.json"(page, release) {
    const { files, ...storage } = JSON.parse(release.read("students.json"));
    await fillStorage(page, storage);
    const handedIn = { Cy: await expectStudentsWork(page, files, "Cy") };
    for (const student of ["Ada", "Bob"].filter((student) => files[`${student}.homework`])) {
      const text = files[`${student}.json`] ?? (await downloadSetAside(page, student));
      const atHome = await page.context().browser().newPage();
      watchErrors(atHome);
      await atHome.goto("?lang=en&work");
      await atHome.getByLabel("Import…").setInputFiles(upload("work.json", text));
      await expect(atHome.locator(".work__change")).toContainText("Imported");
      handedIn[student] = await expectStudentsWork(atHome, files, student);
      await atHome.close();
    }

    const uploads = Object.entries(handedIn).flatMap(([student, text]) => [
      upload(`then-${student}`, files[`${student}.homework`]),
      upload(`now-${student}`, text),
    ]);
    await page.goto("?lang=en&submissions");
    await page.getByLabel("Open files…").setInputFiles(uploads);
    await expect(page.locator(".class-summary")).toContainText(`${uploads.length} of ${uploads.length} checked`);
    const rows = parseCsv(await download({ page }, "Save every file's details"));
    // That release kept no session with the answers, and the steps of this lesson earn no points.
    const isRetired = /^lesson basics$/m.test(files["Cy.homework"]);
    const scores = (prefix) =>
      rows
        .filter((row) => row["File or link"].startsWith(prefix))
        .map((row) => [row.Name, row["Correct answers"], ...(isRetired ? [] : [row["Steps done"]])]);
    expect(scores("now").flat().filter(Boolean)).toHaveLength((isRetired ? 2 : 3) * Object.keys(handedIn).length);
    expect(scores("now")).toEqual(scores("then"));
  },
  async "progress.txt"(page, release) {
    await page.goto("?lang=en&mode=lessons");
    await page.getByLabel("Open a file…").setInputFiles(release.upload("progress.txt"));
    await expect(page.getByTestId("lesson-core-elections")).toContainText("1 of 4");
    expect(await download({ page }, "Save progress")).toBe(release.read("progress.txt"));
  },
  async "lecture.link"(page, release) {
    await page.goto(release.link("lecture.link"));
    await page.getByRole("button", { name: "Exit presentation" }).click();
    // Up to release f0e717eb, the link had the whole lecture, with its notes.
    await expectLecture(page, release, release.has("lecture-link.outcome") ? "lecture-link.outcome" : undefined);
  },
  async "session.link"(page, release) {
    await page.goto(release.link("session.link"));
    await expect(page.getByText("Why 3?").first()).toBeVisible();
    await page.locator("[data-rest=here]").waitFor();
    expect((await outcomeOf(page)).join("\n")).toBe(release.read("session.outcome").split("\n\n")[0]);
  },
  "sheet.link": handsIn("sheet.link", "leader.sheet"),
  "homework.link": handsIn("homework.link", "own-lesson.homework"),
  "assignment.link": opensLesson("assignment.link", 1),
  "practice.link": opensLesson("practice.link", 0),
};

for (const name of readdirSync(RECORDINGS).filter((name) => name !== "record.mjs")) {
  const directory = new URL(`${name}/`, RECORDINGS);
  const files = readdirSync(directory);
  const read = (file) => readFileSync(new URL(file, directory), "utf8");
  const release = {
    read,
    files,
    has: (file) => files.includes(file),
    lines: (file) => read(file).trimEnd().split("\n"),
    link: (file) => `./${read(file).trimEnd()}`,
    upload: (file) => upload(file, read(file)),
  };
  for (const file of files.filter((file) => !NOT_OPENED_HERE.test(file))) {
    if (!CHECKS[file]) throw new Error(`no test opens ${name}/${file}`);
    test(`released work: ${name}/${file} opens whole`, tierOf(name), ({ page }) => CHECKS[file](page, release));
  }
  if (!release.has("teacher.json"))
    test(`released work: the sheets of ${name} open whole`, tierOf(name), ({ page }) => expectSheets(page, release));
}
