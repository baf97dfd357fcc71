// Records parts of the tour as the README's animation. `scripts/animation` runs this.

import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { launch, serveDist } from "./browser.mjs";
import { Learner } from "./learn.mjs";

/** The stages that are played, by how their titles begin. */
const SCENES = ["etcd is a", "The watcher was told", "Now kill", "Silence", "“Vote"];
const FRAME_MS = 80;
const SPEED = 1.5;
/** How long the first and last frame of a scene are shown. */
const REST_MS = 900;

const [server, browser] = await Promise.all([serveDist(), launch()]);
const learner = await Learner.open(browser, server.url, { query: "&theme=light" });
const directory = mkdtempSync(join(tmpdir(), "etcdscope-"));
const options = [];

async function addFrame(duration) {
  const file = join(directory, `${options.length}.png`);
  writeFileSync(file, await learner.page.screenshot({ caret: "hide" }));
  options.push("-d", String(duration), file);
}

for (const scene of SCENES) {
  while (!(await learner.title()).startsWith(scene)) await learner.skipStage();
  await learner.keepDrawing(700);
  await addFrame(REST_MS);
  // The page's clock is stepped by hand, so that the result does not depend on this machine's speed.
  if (scene === SCENES[0]) await learner.page.clock.install();
  await learner.page.clock.pauseAt(await learner.page.evaluate(() => Date.now() + 500));
  const stage = await learner.stage();
  await learner.byTestId("tour-button").dispatchEvent("click");
  while ((await learner.stage()) === stage) {
    await learner.page.clock.runFor(FRAME_MS * SPEED);
    await addFrame(FRAME_MS);
  }
  await learner.page.clock.resume();
  await learner.keepDrawing(700);
  await addFrame(2 * REST_MS);
}
execFileSync("img2webp", ["-loop", "0", "-min_size", "-lossless", ...options, "-o", process.argv[2]]);
rmSync(directory, { recursive: true });
await learner.leave();
await browser.close();
server.close();
