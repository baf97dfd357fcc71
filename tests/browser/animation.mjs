// Records the playground as the README's animation, in both languages. `scripts/animation` runs this.

import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { launch, serveDist } from "./browser.mjs";
import { Learner } from "./learn.mjs";

const LANGUAGES = {
  en: { name: "playground.webp", elected: "is the leader", leaveOut: "Leave it out" },
  zh: { name: "playground.zh.webp", elected: "当选", leaveOut: "去掉这条" },
};
/** How long a step of an action is shown, and how long its result. */
const [STEP_MS, RESULT_MS] = [130, 1_000];

const [server, browser] = await Promise.all([serveDist(), launch()]);
const directory = mkdtempSync(join(tmpdir(), "etcdscope-"));

for (const [lang, { name, elected, leaveOut }] of Object.entries(LANGUAGES)) {
  const viewport = { width: 1200, height: 680 };
  const learner = await Learner.open(browser, server.url, { lang, query: "&scene=discovery&theme=light", viewport });
  const [{ page }, frames] = [learner, []];
  const addFrame = async (duration) => {
    await learner.keepDrawing(duration === STEP_MS ? 100 : 900);
    const file = join(directory, `${frames.length}.png`);
    writeFileSync(file, await page.screenshot({ caret: "hide" }));
    frames.push("-d", String(duration), file);
  };
  // A scene's time passes only on request, so the result does not depend on this machine's speed.
  const play = async (count, stepMs) => {
    for (let step = 0; step < count; step += 1) {
      await learner.advance(stepMs);
      await addFrame(STEP_MS);
    }
  };
  /** Outlines a control before clicking it, because a screenshot has no pointer. */
  const click = async (control) => {
    await control.evaluate((it) => Object.assign(it.style, { outline: "3px solid orange", outlineOffset: "2px" }));
    await addFrame(RESULT_MS);
    await control.evaluate((it) => it.removeAttribute("style"));
    await control.click();
    await page.mouse.move(0, 0);
  };

  await learner.health("leader", /infra/);
  await addFrame(RESULT_MS);
  await play(12, 600);

  await learner.prompt().focus();
  for (const part of "sim kill infra1".match(/.{1,3}/g)) {
    await page.keyboard.insertText(part);
    await addFrame(STEP_MS);
  }
  await addFrame(RESULT_MS);
  await page.keyboard.press("Enter");
  await play(16, 150);
  await play(6, 2_000);

  await click(page.locator(".entry", { hasText: elected }).locator(".entry__why"));
  await learner.byTestId("explanation").waitFor();
  await addFrame(4 * RESULT_MS);
  await page.keyboard.press("Escape");

  await click(page.locator(".entry__what-if").last());
  await click(page.getByRole("button", { name: leaveOut }));
  await page.locator(".comparison__result").waitFor();
  await addFrame(5 * RESULT_MS);

  execFileSync("img2webp", ["-loop", "0", "-min_size", "-lossless", ...frames, "-o", join(process.argv[2], name)]);
  await learner.leave();
}
rmSync(directory, { recursive: true });
await browser.close();
server.close();
