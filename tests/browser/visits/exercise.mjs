// A task in a lab sheet: a student solves it there and saves the sheet; the teacher's table judges
// again what was done.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

import { Visitor } from "../visitor.mjs";

const WORDS = {
  en: {
    student: "Your name", begin: "Begin", handIn: "Submit", again: "Try again",
    explanation: "Your explanation", save: "Save lab sheet", class: "Grade book",
    files: "Open files…", all: /2 of 2 checked, 1 with problems/,
    solved: /^Solved · seconds taken: \d+$/,
    open: /^Not solved yet · unmet goals: \d/,
  },
  zh: {
    student: "你的名字", begin: "开始", handIn: "提交", again: "再试一次",
    explanation: "你的解释", save: "保存实验单", class: "成绩册",
    files: "打开文件…", all: /2 \/ 2 份，1 份有问题/, solved: /^已解决 · 用时（秒）: \d+$/,
    open: /^尚未解决 · 未达成的目标: \d/,
  },
};

const SOLVES = [
  "export ETCDCTL_ENDPOINTS=127.0.0.1:2379,127.0.0.1:22379,127.0.0.1:32379",
  "etcdctl compaction $(etcdctl get / --prefix --limit=1 -w json | jq .header.revision)",
  "etcdctl defrag --cluster",
  "etcdctl alarm disarm",
];

const handed = (lang, viewport) => async (browser, base) => {
  const words = WORDS[lang];
  const visitor = await Visitor.open(browser, base, { mode: "workbench", lang, viewport, query: "&sheet=full-3" });
  const sheet = visitor.byTestId("sheet");
  await sheet.getByLabel(words.student).fill("Ada");
  await visitor.button(words.begin).click();
  await sheet.locator(".wanted").waitFor();
  const result = sheet.locator(".measured");
  const handIn = visitor.byTestId("story").getByRole("button", { name: words.handIn, exact: true });
  await handIn.click();
  await visitor.until(async () => words.open.test(await result.innerText()), "it is not judged");
  await visitor.button(words.again).click();
  for (const line of SOLVES) await visitor.exec(line, { shell: "exam" });
  await handIn.click();
  await visitor.until(async () => words.solved.test(await result.innerText()), "it is not solved");
  await sheet.getByLabel(words.explanation).fill("full");
  const wide = await visitor.page.evaluate(() => document.documentElement.scrollWidth);
  assert.ok(wide <= visitor.page.viewportSize().width, "the page scrolls sideways");

  const download = visitor.page.waitForEvent("download");
  await visitor.page.getByRole("link", { name: words.save }).click();
  const file = await download;
  assert.equal(file.suggestedFilename(), "Ada full-3.sheet");
  const text = readFileSync(await file.path(), "utf8");
  assert.match(text, /\nmeasured missing 0\n/);

  // A reload keeps it.
  await visitor.page.reload();
  await visitor.settled();
  await visitor.until(async () => words.solved.test(await result.innerText()), "it is forgotten");

  const teacher = await Visitor.open(browser, base, { mode: "workbench", lang, viewport });
  await teacher.openLessons();
  await teacher.button(words.class).last().click();
  const dialog = teacher.byTestId("grade-book");
  const sheets = { "a.sheet": text, "b.sheet": text.replace("name Ada", "name Bob") };
  await dialog.getByLabel(words.files).setInputFiles(Object.entries(sheets).map(([name, text]) => (
    { name, mimeType: "text/plain", buffer: Buffer.from(text) })));
  await teacher.until(async () => words.all.test(await dialog.getByRole("status").innerText()),
    "the sheets are not judged again");
  assert.match(await teacher.byTestId("grades").locator("tbody").innerText(), /^Ada\s+1\s+1\s*$/);
  await teacher.leave();
  await visitor.leave();
};

export const visits = [
  ["exercise: a task in a sheet is solved, handed in and judged again", handed("en"), { replay: true }],
  ["exercise: the same in Chinese on a telephone", handed("zh", { width: 390, height: 844 }), { full: true, replay: true }],
];
