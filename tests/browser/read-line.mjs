// Measures the main thread's CPU time per frame while the user works on the playground's store picture.
//
//   node tests/browser/read-line.mjs [KEYS...]     default: 50, 500 and 5,000 keys
//
// Each store has two revisions per key and a dozen leases. The script moves the selection with the arrow keys,
// drags the handle through the past, and drags it through a future that has already been simulated.
// It also reports the wall time from a keystroke to the frame that shows its preview.

import { cpus, loadavg } from "node:os";
import { launch, serveDist } from "./browser.mjs";
import { Learner } from "./learn.mjs";
import { measure } from "./trace.mjs";

const sizes = process.argv.length > 2 ? process.argv.slice(2).map(Number) : [50, 500, 5_000];
const MOVES = 120;
const PREVIEWED = [
  ["a put", "put /config 1", "Overwrites"],
  ["reading every key", "get '' --prefix", "Reads"],
  ["deleting every key", "del '' --prefix", "Deletes"],
];

function timeNextPreview(sentence) {
  window.previewTime = (async () => {
    const { timeStamp } = await new Promise((resolve) => addEventListener("keydown", resolve, { once: true }));
    do await new Promise(requestAnimationFrame);
    while (!document.querySelector("#preview")?.textContent.includes(sentence));
    return performance.now() - timeStamp;
  })();
}

const server = await serveDist();
const browser = await launch();
console.log(`machine: ${cpus().length} × ${cpus()[0].model}, load ${loadavg()[0].toFixed(1)}`);

for (const keys of sizes) {
  const user = await Learner.open(browser, server.url, { query: "&mode=playground&clock=manual" });
  const { page } = user;
  const filled = await user.exec(`sim fill ${keys} keys ${2 * keys} revisions seed 7`);
  if (filled.stderr) throw new Error(filled.stderr);
  await user.exec(
    "for i in $(seq 12); do etcdctl lease grant $((i * 5)); etcdctl put /services/$i up --lease=$LEASE; done",
  );
  await user.exec(`for i in $(seq 8); do etcdctl put /config '{"db":"pg-1","pool":'$i',"timeout":30}'; done`);
  const handle = user.byTestId("read-line");
  const nextFrame = () => page.evaluate(() => new Promise(requestAnimationFrame));

  /** Drags back and forth between two x coordinates, one move per frame. */
  const drag = (from, to) => async () => {
    const { y } = await handle.boundingBox();
    await page.mouse.move(from, y + 10);
    await page.mouse.down();
    for (let move = 1; move <= MOVES; move += 1) {
      await page.mouse.move(from + (to - from) * (1 - Math.abs((move % 30) / 15 - 1)), y + 10);
      await nextFrame();
    }
    await page.mouse.up();
  };
  const select = async () => {
    for (let move = 0; move < MOVES; move += 1) {
      await page.keyboard.press(move % 8 < 4 ? "ArrowDown" : "ArrowUp");
      await nextFrame();
    }
  };
  const report = async (name, work) => {
    const { median, p95 } = await measure(browser, page, work);
    console.log(`${keys} keys, ${name}: median ${median.toFixed(1)} ms, p95 ${p95.toFixed(1)} ms`);
  };

  await page.locator(".store-body").press("ArrowDown");
  await report("selecting", select);
  await page.keyboard.press("Escape");
  const [store, now] = [await user.byTestId("store").boundingBox(), await page.locator(".store-now-tag").boundingBox()];
  await report("dragging left", drag(now.x, store.x + store.width * 0.3));
  await handle.press("End");
  await page.mouse.click(store.x + store.width - 4, (await handle.boundingBox()).y + 10);
  await user.byTestId("store-sentence").getByText("will be gone").waitFor();
  await report("dragging right", drag(store.x + store.width - 8, now.x + now.width + 30));
  for (const [name, command, sentence] of PREVIEWED) {
    const times = [];
    for (let round = 0; round < 21; round += 1) {
      await user.prompt().fill(command.slice(0, -1));
      await user.byTestId("preview").getByText(sentence).waitFor({ state: "hidden" });
      await page.evaluate(timeNextPreview, sentence);
      await page.keyboard.type(command.at(-1));
      times.push(await page.evaluate(() => window.previewTime));
    }
    times.sort((a, b) => a - b);
    console.log(`${keys} keys, preview of ${name}: median ${times[10].toFixed(0)} ms, p95 ${times[19].toFixed(0)} ms`);
  }
  await user.leave();
}
await browser.close();
server.close();
