// The grade book has one row per student, whatever else is among the files.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { violations } from "../axe.mjs";
import { PHONE, Student } from "../lessons.mjs";
import { addFiles, classOf, download, openTab, rowsOf, summaryIs } from "../submissions.mjs";
import { nativeBinary } from "../tools.mjs";

async function gradesOf(teacher, files, size) {
  await addFiles(teacher, files);
  const count = Object.keys(files).length;
  await summaryIs(teacher, `${count} of ${count} checked, ${2 * Math.ceil(size / 10)} with problems`);
  return download(teacher, "Save grades as CSV");
}

function gradesFromCli(files) {
  const directory = mkdtempSync(join(tmpdir(), "grades-"));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
  const binary = nativeBinary("etcdscope");
  const { stdout } = spawnSync(binary, ["sheet", "--grades", directory], { encoding: "utf8" });
  rmSync(directory, { recursive: true });
  return stdout;
}

async function smallClass(browser, base) {
  const teacher = await Student.open(browser, base, { query: "&submissions" });
  const files = classOf(2);
  const csv = await gradesOf(teacher, files, 2);
  const [header, first, second, end] = csv.split("\r\n");
  assert.match(header, /^\ufeff"Name",("[^"]+ \(out of \d\)",){5}"Total \(out of 16\)",/);
  assert.match(first, /^"学生 000",([34],){5}16,/);
  // The other student solved the five tasks, and pressed Run for the rest.
  assert.match(second, /^"学生 001",1,1,1,1,1,5,/);
  assert.equal(end, "");
  assert.equal(gradesFromCli(files), csv);

  // A stored score stands, even if a replay would now give another.
  await teacher.page.evaluate(() => {
    localStorage["etcdscope.class"] = localStorage["etcdscope.class"].replaceAll('"points":1,', '"points":2,');
  });
  await teacher.page.reload();
  await teacher.until(async () => /^学生 001( \| 2){5}$/.test((await rowsOf(teacher, "grades"))[1]), "regraded");

  await teacher.button("3 2 submissions").click();
  const attempts = (await rowsOf(teacher, "class-homework")).map((row) => row.split(" | ")[1]);
  assert.deepEqual(attempts, ["3/3", "2/3 another submission counts"]);
  assert.deepEqual(await violations(teacher.page), []);
  await openTab(teacher, "Problems (2)");
  assert.doesNotMatch((await rowsOf(teacher, "class-problems")).join(), /Carl|duplicate/);
  await openTab(teacher, "Identical files (1)");
  assert.match((await rowsOf(teacher, "class-copies")).join(), /core-leases.homeworkCarl 0.homework \| 学生 000/);

  await teacher.button("Remove all…").click();
  await teacher.page.getByRole("button", { name: /^Yes, remove/ }).click();
  assert.equal(await gradesOf(teacher, Object.fromEntries(Object.entries(files).reverse()), 2), csv);
  await teacher.leave();
}

async function largeClass(browser, base) {
  const teacher = await Student.open(browser, base, { query: "&submissions" });
  teacher.page.setDefaultTimeout(600_000);
  const grading = gradesOf(teacher, classOf(200), 200);
  await teacher.page.getByRole("progressbar").waitFor();
  await teacher.page.getByLabel("Or paste links").pressSequentially("abc");
  assert.ok(await teacher.page.getByRole("progressbar").isVisible(), "typing had to wait for the grading");
  const totals = (await grading).trim().split("\r\n").slice(1);
  assert.deepEqual(
    totals.map((line) => Number(line.split(",")[6])),
    Array.from({ length: 200 }, (_, number) => (number % 2 ? 5 : 16)),
  );
  await teacher.leave();
}

async function textFromWeChat(browser, base) {
  const student = await Student.open(browser, base, {
    query: "&mode=learn&homework=core-keys.1.4",
    viewport: PHONE,
    userAgent: "Mozilla/5.0 (iPhone) Mobile MicroMessenger/8.0",
    prepare: (page) =>
      page.addInitScript(() => {
        navigator.clipboard.write = () => Promise.reject();
        document.execCommand = () => false;
      }),
  });
  await student.page.getByRole("button", { name: /^Hint 1/ }).click();
  await student.types("etcdctl del user/1/ --prefix", "2");
  await student.byTestId("homework").getByLabel("Your name").first().fill("王小明");
  await student.page.locator("[data-act=hand-in]").click();
  assert.equal(await student.page.locator("#hand-in .button--primary").innerText(), "Copy link");
  await student.button("Copy as text").click();
  const text = await student.page.locator("#hand-in textarea").inputValue();
  await student.page.goto(`${base}?lang=en&submissions`);
  await student.page.getByLabel("Or paste links").fill(`王小明: ${text}`);
  await student.button("1 1 hint").waitFor();
  await student.leave();
}

export const visits = [
  ["grade book: repeated, copied, renamed and damaged files give the same grades in any order", smallClass],
  ["grade book: a class of 200 is graded while the page stays usable", largeClass, { full: true }],
  ["grade book: a student hands in text where files and the clipboard fail", textFromWeChat, { full: true }],
];
