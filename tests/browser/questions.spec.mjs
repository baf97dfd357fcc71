// That a lesson's questions fit on a laptop and on a phone.

import { illegibleText } from "./legibility.mjs";
import { Student } from "./lessons.mjs";
import { allowError } from "./page-errors.mjs";
import { expect, test } from "./playwright/fixtures.mjs";

for (const [lesson, lang] of [
  ["core-leases", "zh"],
  ["core-transactions", "en"],
]) {
  test(`questions: a phone shows every answer of ${lesson}, ${lang}`, async ({ browser, appUrl }) => {
    const viewport = { width: 390, height: 664 };
    const student = await Student.open(browser, appUrl, { lang, viewport, query: `&lesson=${lesson}&step=3` });
    await student.atStep(3);
    const answers = student.page.locator(".question label");
    await expect(answers).toHaveCount(3);
    const buttonCard = await student.page.locator(".guide__main").boundingBox();
    for (const answer of await answers.all()) {
      await expect(answer).toBeInViewport({ ratio: 0.99 });
      const { y, height } = await answer.boundingBox();
      expect(y + height).toBeLessThanOrEqual(buttonCard.y);
    }
    await expect(student.mainButton()).toBeInViewport({ ratio: 0.99 });
    await student.leave();
  });
}

for (const [lesson, step, wrongAnswer] of [
  ["core-leases", 2, "Both about 20 s"],
  // This explanation is too long to fit as a whole.
  ["partition", 1, /^OK/],
]) {
  test(`questions: a wrong answer leaves the text of ${lesson} step ${step} in view`, async ({ browser, appUrl }) => {
    const student = await Student.open(browser, appUrl, { query: `&lesson=${lesson}&step=${step}` });
    await student.page.getByRole("radio", { name: wrongAnswer }).check();
    await student.finishStep();
    await expect(student.page.locator("#step-then")).toContainText("Not quite");
    await expect(student.page.locator(".quiz-result")).toBeInViewport({ ratio: 0.99 });
    if (lesson === "core-leases") await expect(student.page.locator("#step-then")).toBeInViewport({ ratio: 0.99 });
    expect(await student.page.locator(".guide__body").evaluate((body) => body.scrollTop)).toBe(0);
    await student.leave();
  });
}

test("legibility: the check finds a half line, and an answer that a scrolling box hides", async ({ page }) => {
  allowError(/^illegible/);
  const box = (height, content) => `<div class="box" style="height: ${height}px; overflow: auto">${content}</div>`;
  await page.setContent(
    `<body style="font: 16px/20px sans-serif">${box(30, "whole<br>cut<br>below")}` +
      box(20, '<div class="question"><label>yes</label><br><label>no</label></div>'),
  );
  expect(await illegibleText(page)).toEqual([
    '"cut" (.box) is a half line in .box',
    'the answer "no" (.question) is hidden in a scrolling box',
  ]);
});
