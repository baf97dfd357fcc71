// Plays the whole tour without skipping, and prints how long its animations and their frames take.
//
//   node tests/browser/tour-frames.mjs      measures the build in dist/

import { launch, serveDist } from "./browser.mjs";
import { Learner } from "./learn.mjs";

/** Presses the tour's button, and resolves to the intervals between frames until the stage has played. */
async function playStage() {
  const button = document.getElementById("tour-button");
  const { stage } = button.closest(".tour").dataset;
  const intervals = [];
  button.click();
  for (let last = await new Promise(requestAnimationFrame); button.closest(".tour").dataset.stage === stage;) {
    const now = await new Promise(requestAnimationFrame);
    intervals.push(now - last);
    last = now;
  }
  return intervals;
}

const [server, browser] = await Promise.all([serveDist(), launch()]);
const learner = await Learner.open(browser, server.url);
const intervals = [];
const seconds = (all) => all.reduce((sum, interval) => sum + interval, 0) / 1000;
while (!(await learner.isAtEnd())) {
  const title = await learner.title();
  const played = await learner.page.evaluate(playStage);
  console.log(`${seconds(played).toFixed(1).padStart(5)} s  ${title}`);
  intervals.push(...played);
}
intervals.sort((a, b) => a - b);
const percentile = (share) => intervals[Math.floor(intervals.length * share)].toFixed(1);
console.log(
  `${seconds(intervals).toFixed(0)} s of animation at ${(intervals.length / seconds(intervals)).toFixed(1)} frames a second`,
);
console.log(`frame interval: median ${percentile(0.5)} ms, p95 ${percentile(0.95)} ms, p99 ${percentile(0.99)} ms`);
await learner.leave();
await browser.close();
server.close();
