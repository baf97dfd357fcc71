// Phones with the keyboard open, and high zoom.

import assert from "node:assert/strict";

import { PHONE, Student } from "../lessons.mjs";

const ABOVE_KEYBOARD = { width: 390, height: 480 };
const TOUCH = { viewport: PHONE, hasTouch: true, isMobile: true };

/** Taps a field, shrinks the window as a keyboard does, and waits until the panel fills it. */
async function openKeyboard({ page }, field, panel) {
  await page.locator(field).tap();
  await page.setViewportSize(ABOVE_KEYBOARD);
  await page.waitForFunction((selector) => {
    const { top, width, height } = document.querySelector(selector).getBoundingClientRect();
    return top === 0 && width === innerWidth && height === innerHeight;
  }, panel);
}

async function closeKeyboard(student) {
  await student.button("Done").tap();
  await student.button("Done").waitFor({ state: "hidden" });
  await student.page.setViewportSize(PHONE);
}

async function completions(browser, base) {
  const student = await Student.open(browser, base, { ...TOUCH, lang: "zh" });
  const { page } = student;
  await openKeyboard(student, "#command", ".terminal");
  await page.keyboard.insertText("etcdctl member ");
  await page.getByRole("button", { name: "向集群添加成员" }).waitFor();
  assert.doesNotMatch(await page.locator(".composer__choices").innerText(), /Tab|Esc/);
  await page.getByRole("button", { name: "列出所有成员" }).tap();
  await page.keyboard.insertText("-w table");
  await page.keyboard.press("Enter");
  await student.printed("infra3");
  assert.equal(await student.inView("[data-table]"), 7);
  await student.leave();
}

async function everyField(browser, base) {
  const student = await Student.open(browser, base, { ...TOUCH, query: "&lesson=core-go" });
  const check = async (field, panel) => {
    await openKeyboard(student, field, panel);
    await closeKeyboard(student);
  };
  await check(".program-edit", ".picture[data-picture=program]");
  await check("#command", ".terminal");
  await student.tab("Playground").tap();
  await check("#command", ".learn main");
  await student.goButton().tap();
  await check(".code", ".learn-editor");
  await student.leave();
}

async function zoom(browser, base) {
  const student = await Student.open(browser, base, { viewport: { width: 640, height: 360 } });
  for (;;) {
    assert.equal(await student.inView(".tour h1, .tour-text p:last-child, #tour-button"), 3, await student.title());
    if (await student.isAtEnd()) break;
    await student.skipStage();
  }
  await student.leave();
}

export const visits = [
  ["small screens: completions are translated and tappable above the keyboard", completions],
  ["small screens: the terminal or editor gets the screen in every view", everyField, { full: true }],
  ["small screens: 200% zoom shows each caption with its button", zoom, { full: true }],
];
