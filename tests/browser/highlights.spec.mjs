// The output that a lesson highlights in the terminal.

import { PHONE, Student } from "./lessons.mjs";
import { expect, test } from "./playwright/fixtures.mjs";

test("highlights: output that fits on a phone does not scroll the terminal sideways", async ({ browser, appUrl }) => {
  const student = await Student.open(browser, appUrl, { viewport: PHONE, query: "&lesson=article&goto=4" });
  await student.atStep(4);
  await student.finishStep();
  const mark = student.page.locator(".terminal [data-spot] mark").first();
  const offset = await mark.evaluate((element) => {
    // The app does this shortly after the step has finished.
    element.scrollIntoView({ block: "nearest", inline: "nearest" });
    return element.closest(".shell").scrollLeft;
  });
  expect(offset).toBe(0);
  await student.leave();
});
