// A lesson's questions in the part of a phone's screen that its browser leaves.

import { illegibleText } from "./legibility.mjs";
import { Student } from "./lessons.mjs";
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

test("legibility: the check finds a half line, and an answer that a scrolling box hides", async ({ page }) => {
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
