// Lab sheets: a student predicts, measures, explains and saves; the teacher opens what a class
// handed in, sees what holds and what was changed, and saves the table; a link hands in the same.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

import { Learner } from "../learn.mjs";
import { Visitor } from "../visitor.mjs";

/** Fills in the sheet that shows and measures. */
async function measures(visitor, words, name, predicted) {
  const sheet = visitor.byTestId("sheet");
  for (const [at, value] of predicted.entries()) {
    await sheet.getByRole("spinbutton").nth(at).fill(value);
  }
  await sheet.getByLabel(words.student).fill(name);
  await visitor.button(words.run).click();
  await sheet.getByRole("img").first().waitFor();
  return sheet;
}

/** What a link that saves a file saves. */
async function saved(visitor, name) {
  const download = visitor.page.waitForEvent("download");
  await visitor.page.getByRole("link", { name }).click();
  const file = await download;
  return [file.suggestedFilename(), readFileSync(await file.path(), "utf8")];
}

const WORDS = {
  en: {
    student: "Your name", run: "Measure", save: "Save lab sheet", title: "Network partition",
    id: "Student ID", startOver: "Start over…", explanation: "Your explanation", class: "Grade book", files: "Open files…",
    table: "Save every file's details", differs: /edited after/, all: /3 of 3 checked, 2 with problems/,
    mistake: /neither homework nor a lab sheet/, names: "Show names", predicted: /predicted: 0$/, copy: "Copy link",
  },
  zh: {
    student: "你的名字", run: "测量", save: "保存实验单", title: "网络分区",
    id: "学号", startOver: "重新开始…", explanation: "你的解释", class: "成绩册", files: "打开文件…",
    table: "保存每份文件的明细", differs: /被修改过/, all: /3 \/ 3 份，2 份有问题/,
    mistake: /既不是作业，也不是实验单/, names: "显示名字", predicted: /预测：0$/, copy: "复制链接",
  },
};

const handed = (lang, viewport) => async (browser, base) => {
  const words = WORDS[lang];
  const visitor = await Visitor.open(browser, base, { mode: "workbench", lang, viewport, query: "&sheet=partition" });
  const sheet = await measures(visitor, words, " 王 小明 ", ["0", "10"]);
  const picture = sheet.getByRole("img").first();
  assert.match(await picture.getAttribute("aria-label"), words.predicted);
  assert.equal(await picture.locator("circle").count(), 12);
  assert.ok(!(await sheet.getByLabel(words.student).isEditable()), "a prediction is changed late");
  await sheet.getByLabel(words.explanation).fill("=1+1 <b>\nquorum");
  await sheet.getByLabel(words.id).fill("007");
  await visitor.button(words.startOver).dblclick();
  const [name, text] = await saved(visitor, words.save);
  assert.equal(name, "王 小明 partition.sheet");
  assert.match(text, /^etcdscope sheet 2\nrelease \S+\nsheet partition\nname 王 小明\nstudent-id 007\npredicted lost-alone 0\n/);
  assert.match(text, /\nexplanation =1\+1 <b>\n\| quorum\nchecksum \w+\n$/);
  const wide = await visitor.page.evaluate(() => document.documentElement.scrollWidth);
  assert.ok(wide <= visitor.page.viewportSize().width, "the page scrolls sideways");

  // A reload keeps it.
  await visitor.page.reload();
  await visitor.settled();
  assert.equal(await sheet.getByLabel(words.explanation).inputValue(), "=1+1 <b>\nquorum");

  await visitor.page.goto(`${base}?lang=${lang}`);
  await visitor.settled();
  await visitor.openLessons();
  await visitor.button(words.class).last().click();
  const file = (name, text) => ({ name, mimeType: "text/plain", buffer: Buffer.from(text) });
  const dialog = visitor.byTestId("grade-book");
  await dialog.getByLabel(words.files).setInputFiles([
    file("a.sheet", text.replaceAll("\n", "\r\n")),
    file("b.sheet", text.replace("王 小明", "Ada")),
    file("c.sheet", "something else"),
  ]);
  await visitor.until(
    async () => words.all.test(await dialog.getByRole("status").innerText()),
    "the sheets are not measured again",
  );
  const row = (name) => dialog.locator("tbody tr").filter({ hasText: name });
  assert.match(await visitor.byTestId("grades").locator("tbody").innerText(), /^王 小明 007\s+1\s+1\s*$/);
  await dialog.getByRole("tab").last().click();
  assert.match(await row("Ada").innerText(), words.differs);
  assert.match(await row("c.sheet").innerText(), words.mistake);
  await dialog.getByRole("tab", { name: words.title }).click();
  // A picture for each question; names are shown only if one asks.
  const pictures = dialog.locator(".guesses svg");
  assert.equal(await pictures.count(), 2);
  assert.equal(await pictures.locator(".who").count(), 0);
  await dialog.getByRole("button", { name: words.names }).click();
  assert.match(await pictures.first().innerHTML(), /class="who"[^>]*>[^<]*王 小明/);
  const [, table] = await saved(visitor, words.table);
  assert.match(table, /^"王 小明","[^"]+","[^"]+",0,\d+,\d+,10,\d+,\d+,\d+,\d+,007,"'=1/m);
  assert.match(table, /^\ufeff"/);
  assert.ok(table.includes(`"'=1+1 <b>\nquorum"`), table);
  await visitor.leave();
};

/** The link carries the same, and opens the teacher's table; another can be pasted there. */
async function linked(browser, base) {
  const words = WORDS.en;
  const permissions = ["clipboard-read", "clipboard-write"];
  const visitor = await Visitor.open(browser, base, { mode: "workbench", permissions });
  await visitor.openLessons();
  await visitor.byTestId("sheet-leader").click();
  await measures(visitor, words, "Ada Lovelace", ["100"]);
  // As it is outside of a browser: tests/native/session/lab_sheets.rs.
  assert.match((await saved(visitor, words.save))[1], /\nhash 356af115c5f13780\n/);
  await visitor.button(words.copy).click();
  await visitor.page.getByText("Link copied.").waitFor();
  const link = await visitor.page.evaluate(() => navigator.clipboard.readText());
  await visitor.leave();

  const teacher = await Learner.open(browser, base);
  await teacher.page.goto(link);
  await teacher.page.getByRole("tab", { name: "No leader" }).click();
  const rows = teacher.byTestId("class-sheets").locator("tbody tr");
  assert.match(await rows.innerText(), /Ada Lovelace\s+\d\/1\s+100\sms\s+1\d{3}\sms/);
  await teacher.page.getByLabel("Or paste links").fill(`see ${link}`);
  await teacher.page.getByRole("tab", { name: "Identical files (1)" }).waitFor();
  assert.equal(await rows.count(), 1);
  await teacher.leave();
}

export const visits = [
  ["sheet: predicted, measured, handed in and measured again, in English", handed("en"), { replay: true }],
  ["sheet: the same in Chinese on a telephone", handed("zh", { width: 390, height: 844 }), { full: true, replay: true }],
  ["sheet: a link hands in the same", linked, { full: true, replay: true }],
];
