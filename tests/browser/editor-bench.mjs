// Times keystrokes in a Go program of 2,000 lines in dist/, from the key's event to the end of its work.
//
//   node tests/browser/editor-bench.mjs

import { cpus } from "node:os";

import { launch, serveDist } from "./browser.mjs";
import { codeEditor } from "./editor.mjs";

const [server, browser] = [await serveDist(), await launch()];
const page = await (await browser.newContext({ viewport: { width: 1366, height: 650 } })).newPage();
await page.goto(`${server.url}?mode=playground&scene=go-tutorial&lang=en`);
const functions = Array.from({ length: 500 }, (_, index) => `func f${index}(a int) int {\n\treturn a + ${index}\n}\n`);
await codeEditor(page, "Source code").fill(`package main\n\nfunc main() {}\n${functions.join("\n")}// `);
await page.evaluate(() => {
  window.keyTimes = [];
  const measure = (event) => {
    const channel = new MessageChannel();
    channel.port1.onmessage = () => window.keyTimes.push(performance.now() - event.timeStamp);
    channel.port2.postMessage(null);
  };
  addEventListener("beforeinput", measure, true);
});
await page.keyboard.type("the quick brown fox jumps over the lazy dog ".repeat(3), { delay: 80 });
const times = (await page.evaluate(() => window.keyTimes)).sort((a, b) => a - b);
const at = (share) => times[Math.floor(times.length * share)].toFixed(1);
console.log(`${cpus()[0].model}: ${times.length} keys, median ${at(0.5)} ms, p95 ${at(0.95)} ms`);
await browser.close();
server.close();
