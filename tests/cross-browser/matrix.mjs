// The post of tests/data/hugo-site with its six blocks, in each kind of place that a site or a school puts it,
// in each engine that is installed. Ends with `N passed, M failed`.
//
//   node tests/cross-browser/matrix.mjs [PART...]      of `firefox: from a disk`

import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

import { distPath } from "../browser/build.mjs";
import { PRINTED, STRICT, build, host } from "../browser/post.mjs";
import { ENGINES, found, launch } from "./engines.mjs";

const DIST = distPath();
const policy = (text) => ({ "content-security-policy": text });

/** Puts a script before all others of the page, as if the browser were made so. */
function altered(script) {
  const folder = join(build(), "altered");
  cpSync(DIST, folder, { recursive: true });
  const page = readFileSync(join(folder, "index.html"), "utf8");
  writeFileSync(join(folder, "altered.js"), script);
  writeFileSync(join(folder, "index.html"), page.replace(/<script/, '<script src="./altered.js"></script><script'));
  return folder;
}

const REFUSE = `for (const name of ["localStorage", "sessionStorage", "indexedDB", "caches"]) {
  Object.defineProperty(window, name, { get() { throw new DOMException("refused", "SecurityError"); } });
}`;

/** Where the page lies and what the hosts say, place by place. */
const PLACES = {
  "same site": {},
  "other site": { apart: true },
  "sandbox without an origin": { post: () => policy("sandbox allow-scripts") },
  "storage refused": { dist: () => altered(REFUSE) },
  "workers refused": { page: policy("worker-src 'none'") },
  "strict policy": { apart: true, post: (home) => policy(STRICT.replaceAll("HOME", home)) },
  "from a disk": { disk: true },
};

async function place({ apart, disk, post = () => ({}), page = {}, dist = () => DIST }) {
  const folder = dist();
  const embed = await host({ "/etcdscope/": folder }, () => page);
  const blog = build(apart ? `${embed.other}etcdscope/` : "/etcdscope/");
  const path = "posts/etcd-by-hand/index.html";
  const close = () => embed.close();
  if (disk) {
    cpSync(folder, join(blog, "etcdscope"), { recursive: true });
    return { url: pathToFileURL(join(blog, path)).href, close };
  }
  const own = (asked) => (asked.startsWith("/etcdscope/") ? page : post(embed.other));
  const site = await host({ "/": blog, "/etcdscope/": folder }, own);
  return { url: site.url + path, close: () => (close(), site.close()) };
}

/** Presses the last block, so that all run; returns what is missing in what they print. */
async function drive(page, url) {
  await page.go(url);
  await page.click("etcd-scope:last-of-type button");
  const texts = await page.until((count) => {
    const all = [...document.querySelectorAll("etcd-scope > pre")].map((it) => it.textContent);
    return all.length === count && all.at(-1).includes("endpoint status") && all;
  }, PRINTED.length);
  const missing = PRINTED.filter((it, nth) => !texts[nth].includes(it));
  return (await page.run(isKept, [])) ? [...missing, "a service worker, which is for the page alone"] : missing;
}

/** Whether the site has a service worker now. */
async function isKept() {
  try {
    return (await navigator.serviceWorker.getRegistrations()).length > 0;
  } catch {
    return false;
  }
}

const words = process.argv.slice(2);
const chosen = (it) => !words.length || words.some((part) => it.includes(part));
const counts = { passed: 0, failed: 0, skipped: 0 };

async function judge(browser, engine, name) {
  const start = Date.now();
  const { url, close } = await place(PLACES[name]);
  const page = await browser.open({ width: 1000, height: 800 });
  const missing = await drive(page, url).catch((error) => [error.message, ...page.troubles]);
  await page.close();
  close();
  counts[missing.length ? "failed" : "passed"] += 1;
  const took = `(${((Date.now() - start) / 1000).toFixed(1)} s)`;
  console.log(`${missing.length ? "FAILED" : "ok    "}  ${engine}: post, ${name} ${took}`, ...missing);
}

for (const engine of ENGINES) {
  const places = Object.keys(PLACES).filter((it) => chosen(`${engine}: ${it}`));
  if (!places.length) continue;
  if (!found().includes(engine)) {
    console.log(`skipped: ${engine}: post, because ${engine} is not installed`);
    counts.skipped += places.length;
    continue;
  }
  const browser = await launch(engine);
  for (const name of places) await judge(browser, engine, name);
  await browser.close();
}
console.log(`${counts.passed} passed, ${counts.failed} failed, ${counts.skipped} skipped`);
process.exitCode = counts.failed || !(counts.passed + counts.skipped) ? 1 : 0;
