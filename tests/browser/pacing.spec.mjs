// How fast the playground's clock runs for a write, and how often it draws while nothing happens.

import { Learner } from "./learn.mjs";
import { expect, test } from "./playwright/fixtures.mjs";

const open = (browser, appUrl) => Learner.open(browser, appUrl, { query: "&mode=playground" });

/** Records the text of the speed menu's button whenever it changes. */
const recordSpeeds = (page) =>
  page.locator(".time-bar__speed b").evaluate((label) => {
    window.speeds = [];
    const record = () => window.speeds.push(label.textContent);
    new MutationObserver(record).observe(label, { childList: true, characterData: true, subtree: true });
  });

/** Returns the number of frames that the app requests during the next second of virtual time. */
const framesPerSimulatedSecond = (page) =>
  page.evaluate(async () => {
    const [request, app] = [window.requestAnimationFrame, await window.etcdscopeReady];
    const { end: start } = await app.position();
    const { promise, resolve } = Promise.withResolvers();
    let frames = 0;
    window.requestAnimationFrame = (callback) => {
      const count = (frames += 1);
      app.position().then(({ end }) => end >= start + 1_000_000 && resolve(count));
      return request(callback);
    };
    return promise.finally(() => (window.requestAnimationFrame = request));
  });

test("pacing: the speed menu shows that a write is slowed down", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl);
  await recordSpeeds(user.page);
  await user.enter("etcdctl put single v", "OK");
  expect(await user.page.evaluate(() => window.speeds)).toContain("1/50×");
  await user.leave();
});

test("pacing: an idle playground draws few frames, and still shows a lease expire", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl);
  await expect.poll(() => framesPerSimulatedSecond(user.page)).toBeLessThanOrEqual(8);
  await user.exec("etcdctl put a 1 --lease=$(etcdctl lease grant 3 | cut -d' ' -f2)");
  await expect(user.byTestId("health-revision")).toHaveText("r3");
  await expect(user.byTestId("store")).toContainText("expired");
  await user.leave();
});
