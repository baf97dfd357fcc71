// How much later a post shows with its live blocks: the largest paint of the same post with and
// without them, by turns, each with an empty cache.
//
//   node tests/browser/paint.mjs [ROUNDS]

import { readFileSync } from "node:fs";
import { join } from "node:path";

import { launch } from "./browser.mjs";
import { distPath } from "./build.mjs";
import { build, host } from "./post.mjs";

const rounds = Number(process.argv[2] ?? 15);
const blog = build();
const post = readFileSync(join(blog, "posts/etcd-by-hand/index.html"), "utf8");
const bare = post.replace(/<script[^]*?<\/script>/g, "").replace(/<\/?etcd-scope[^>]*>/g, "");
const site = await host({ "/": blog, "/etcdscope/": distPath() });
const browser = await launch();

async function paint(body) {
  const context = await browser.newContext({ viewport: { width: 1000, height: 800 }, serviceWorkers: "block" });
  const page = await context.newPage();
  const url = `${site.url}posts/etcd-by-hand/`;
  await page.route(url, (route) => route.fulfill({ contentType: "text/html; charset=utf-8", body }));
  await page.goto(url, { waitUntil: "load" });
  const found = await page.evaluate(() => new Promise((done) => {
    let shift = 0;
    new PerformanceObserver((list) => {
      for (const it of list.getEntries()) shift += it.value;
    }).observe({ type: "layout-shift", buffered: true });
    new PerformanceObserver((list) => {
      const ms = list.getEntries().at(-1).startTime;
      setTimeout(() => done({ ms, shift }), 300);
    }).observe({ type: "largest-contentful-paint", buffered: true });
  }));
  await context.close();
  return found;
}

const median = (all) => all.sort((a, b) => a - b)[all.length >> 1];
const seen = { with: [], without: [] };
let shift = 0;
await paint(post);
for (let round = 0; round < rounds; round += 1) {
  const first = round % 2;
  for (const name of first ? ["with", "without"] : ["without", "with"]) {
    const it = await paint(name === "with" ? post : bare);
    seen[name].push(it.ms);
    if (name === "with") shift = Math.max(shift, it.shift);
  }
}
const [live, plain] = [median(seen.with), median(seen.without)];
console.log(`largest paint, median of ${rounds}: ${live.toFixed(0)} ms with blocks, ${plain.toFixed(0)} ms without`);
console.log(`later by ${(live - plain).toFixed(0)} ms; layout shift ${shift}`);
await browser.close();
site.close();
