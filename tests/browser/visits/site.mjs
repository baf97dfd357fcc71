// The static site: articles, their figures, and the files that hosting needs.

import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { cpSync, mkdtempSync, readFileSync, readdirSync, rmSync } from "node:fs";
import { homedir, tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";

import { violations } from "../axe.mjs";
import { ROOT, watchedPage } from "../browser.mjs";
import { distPath } from "../build.mjs";
import { LAPTOP, PHONE } from "../lessons.mjs";

const listPages = (...sections) =>
  sections.flatMap((section) =>
    readdirSync(distPath(section))
      .filter((file) => file.endsWith(".html"))
      .map((file) => `${section}/${file}`)
      .filter((path) => !read(path).includes('http-equiv="refresh"')),
  );
const ARTICLES = ["lessons", "errors", "paper"];
const read = (path) => readFileSync(distPath(path));

/** Runs in the page: follows every link below `base`. Returns the problems, and the pages that it reached. */
async function crawl(base) {
  const [problems, seen, queue] = [[], new Set([base]), [[base, "the start"]]];
  const anchors = new Map();
  const fragments = [];
  for (const [url, source] of queue) {
    const response = await fetch(url);
    const text = await response.text();
    if (!response.ok) problems.push(`${source} links to the missing ${url}`);
    if (!response.headers.get("content-type").startsWith("text/html")) continue;
    const page = new DOMParser().parseFromString(text, "text/html");
    anchors.set(url, new Set([...page.querySelectorAll("[id]")].map(({ id }) => id)));
    for (const element of page.querySelectorAll("[href], [src]")) {
      const written = element.getAttribute("href") ?? element.getAttribute("src");
      const target = new URL(written, url);
      if (target.protocol === "data:" || element.matches("[rel=canonical], [rel=alternate]")) continue;
      if (!target.href.startsWith(base)) {
        // A reader may follow a link to a source, but the page itself must request nothing.
        if (element.localName !== "a" || target.origin === location.origin)
          problems.push(`${url} leaves the site for ${written}`);
        continue;
      }
      const file = target.origin + target.pathname;
      if (target.hash && file !== base) fragments.push([file, decodeURIComponent(target.hash.slice(1)), url]);
      if (!seen.has(file)) queue.push([file, url]);
      seen.add(file);
    }
    for (const [, id] of text.matchAll(/="url\(#([^)]+)\)"/g)) fragments.push([url, id, url]);
  }
  for (const [file, id, source] of fragments) {
    if (file !== base && !anchors.get(file).has(id)) problems.push(`${source} refers to the missing #${id}`);
  }
  return { problems, reached: [...anchors.keys()] };
}

async function links(browser, base) {
  const { page, context } = await watchedPage(browser, base, { mode: null, bypassCSP: true });
  await page.goto(`${base}lessons/en.html`);
  const { problems, reached } = await page.evaluate(crawl, base);
  assert.deepEqual(problems, []);
  assert.deepEqual(
    listPages(...ARTICLES, "manual").filter((path) => !reached.includes(base + path)),
    [],
  );
  await context.close();
}

async function withoutJavaScript(browser, base) {
  const { page, context, troubles, requests } = await watchedPage(browser, base, {
    mode: null,
    javaScriptEnabled: false,
    viewport: LAPTOP,
  });
  await page.goto(`${base}lessons/partition.en.html`);
  assert.equal(await page.locator("h1").innerText(), "Can etcd have a split brain?");
  const step = page.locator("#step-3");
  assert.match(
    await step.locator("figure pre").innerText(),
    /--consistency=s[^\n]*\nprice\n10\n[^]*context deadline exceeded/,
  );
  const cluster = step.getByRole("img", { name: /^Cluster/ });
  assert.match(await cluster.textContent(), /price = 11[^]*price = 20/);
  const answer = step.locator(".quiz details p");
  assert.equal(await answer.isVisible(), false);
  await step.getByText("Show the answer").click();
  assert.match(await answer.innerText(), /^10,/);

  // The figure follows the theme, and has a narrower drawing for phones.
  const nameColor = () =>
    cluster.locator("text", { hasText: "infra3" }).evaluate((text) => getComputedStyle(text).fill);
  assert.equal(await nameColor(), "rgb(22, 24, 29)");
  await page.emulateMedia({ colorScheme: "dark" });
  assert.equal(await nameColor(), "rgb(236, 238, 242)");
  await page.setViewportSize(PHONE);
  assert.equal(await cluster.getAttribute("class"), "narrow");
  assert.deepEqual(
    requests.filter((url) => url.includes(".wasm")),
    [],
  );
  assert.deepEqual(troubles, []);
  await context.close();
}

async function runLive(browser, base) {
  const { page, context, troubles, requests } = await watchedPage(browser, base, {
    mode: null,
    viewport: LAPTOP,
    colorScheme: "dark",
  });
  await page.goto(`${base}lessons/partition.zh.html`);
  assert.deepEqual(await violations(page), []);
  assert.deepEqual(
    requests.filter((url) => url.includes(".wasm")),
    [],
  );
  const figure = page.locator("#step-3 figure");
  await figure.getByRole("link", { name: "在线运行" }).click();
  const app = figure.frameLocator("iframe");
  await app
    .locator("html[data-theme=dark][lang^=zh] .player [data-testid=step-3][aria-current]")
    .waitFor({ timeout: 60_000 });
  await app.getByText("price = 20").first().waitFor();
  await app.locator("html[data-rest=here]").waitFor();
  assert.equal(await figure.getByRole("img").count(), 0);
  await figure.getByRole("link", { name: "返回插图" }).click();
  assert.equal(await page.locator("iframe").count(), 0);
  assert.equal(await figure.getByRole("img").count(), 2);
  assert.deepEqual(
    troubles.filter((trouble) => !trouble.includes("ERR_ABORTED")),
    [],
  );
  await context.close();
}

async function tourResumes(browser, base) {
  const { page, context } = await watchedPage(browser, base, { mode: null, viewport: LAPTOP });
  await page.goto(`${base}lessons/tour.en.html`);
  assert.doesNotMatch(await page.locator("main").innerText(), /\$(LEA|CANDIDATE|DOWN|ISOLATED|LETTER)/);
  const stage = page.locator("[data-stage]:has(figure)").nth(9);
  await stage.getByRole("link", { name: "Run this live" }).click();
  await stage
    .frameLocator("iframe")
    .locator(`.tour[data-stage="${await stage.getAttribute("data-stage")}"]`)
    .waitFor();
  await context.close();
}

async function everyPage(browser, base) {
  const { page, context, troubles } = await watchedPage(browser, base, { mode: null, viewport: PHONE });
  const problems = [];
  for (const path of listPages(...ARTICLES)) {
    await page.goto(base + path);
    if (!(await page.locator("figure :is(svg.narrow, pre kbd)").count())) problems.push(`${path} has no figure`);
    if (await page.evaluate(() => document.documentElement.scrollWidth > innerWidth))
      problems.push(`${path} is too wide`);
    if (gzipSync(read(path)).length > 100_000) problems.push(`${path} is too large`);
    const card = read(path.replace(/\.html$/, ".png"));
    assert.deepEqual([card.readUInt32BE(16), card.readUInt32BE(20)], [1200, 630], path);
  }
  assert.deepEqual([...problems, ...troubles], []);
  await context.close();
}

async function baseUrl() {
  const site = mkdtempSync(join(tmpdir(), "etcdscope-site-"));
  cpSync(distPath(), site, { recursive: true, filter: (path) => !/\.(wasm|zip)$/.test(path) });
  const script = join(site, "set-base-url.mjs");
  const text = (path) => readFileSync(join(site, path), "utf8");
  for (const url of ["https://old.example/", "https://example.com/a&b"]) execFileSync("node", [script, url]);
  const article = text("lessons/partition.zh.html");
  const prefix = "https://example.com/a&#38;b/lessons/partition";
  assert.ok(article.includes(`<link rel="canonical" href="${prefix}.zh.html">`));
  assert.ok(article.includes(`hreflang="en" href="${prefix}.en.html">`));
  assert.ok(article.includes(`"og:image" content="${prefix}.zh.png">`));
  assert.ok(!article.includes("old.example"));
  assert.equal(text("sitemap.xml").match(/<loc>/g).length, listPages(...ARTICLES, "manual").length + 2);
  assert.ok(text("index.html").includes('<link rel="canonical" href="https://example.com/a&#38;b/">'));
  assert.ok(
    text("sw.js").includes(createHash("sha256").update(text("index.html")).digest("base64")),
    "the offline cache would reject index.html",
  );

  for (const url of ["example.com", "https://example.com/?page=1", "ftp://example.com/"]) {
    const { status, stderr } = spawnSync("node", [script, url], { encoding: "utf8" });
    assert.equal(status, 2, url);
    assert.match(stderr, /is not a base URL/);
  }
  assert.equal(text("lessons/partition.zh.html"), article);
  rmSync(site, { recursive: true });
}

async function noBuildPaths() {
  const files = readdirSync(distPath(), { recursive: true }).filter((file) =>
    /^(parts-\w+\/)?[^/]*\.(wasm|js|mjs|html|css)$/.test(file),
  );
  const paths = [`${ROOT}/`, `${homedir()}/.cargo`, `${homedir()}/.cache`, `${homedir()}/.rustup`];
  assert.deepEqual(
    files.filter((file) => paths.some((path) => read(file).includes(path))),
    [],
  );
}

export const sharedOptions = { published: true };
export const visits = [
  ["site: every page is reachable under a subpath, and no link is broken", links],
  ["site: an article shows figures, output and the quiz without JavaScript", withoutJavaScript],
  ["site: Run this live opens the lesson at that step", runLive],
  ["site: the base URL can be set and replaced", baseUrl],
  ["site: Run this live resumes the tour at that stage", tourResumes, { full: true }],
  ["site: every page has a figure and a preview image, and fits a phone", everyPage, { full: true }],
  ["site: the published files contain no paths of the build machine", noBuildPaths, { full: true }],
];
