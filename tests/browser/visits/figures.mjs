// Animated figures: exported from the playground, and in the core lessons' articles.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { gzipSync } from "node:zlib";

import { api } from "../api.mjs";
import { violations } from "../axe.mjs";
import { watchedPage } from "../browser.mjs";
import { distPath } from "../build.mjs";
import { Learner } from "../learn.mjs";
import { folder, host } from "../post.mjs";

const MARKUP = "</script><img src=x>";
const COMMANDS = [
  "etcdctl lease grant 5",
  `etcdctl put '<b>&' '<!--' --lease=$LEASE # ${MARKUP}`,
  "sleep 6",
  "etcdctl lease grant 600",
  "etcdctl put a '<i>' --lease=$LEASE",
  "sim kill infra3",
  "etcdctl put later 1",
];

/** Runs in the page. Returns the drawn texts with their positions in the picture, from top to bottom. */
function drawnTexts(picture) {
  const origin = picture.getBoundingClientRect();
  const scale = picture.viewBox ? origin.width / picture.viewBox.baseVal.width : 1;
  const texts = [...picture.querySelectorAll("text")].filter(
    (text) =>
      text.textContent.trim() &&
      text.checkVisibility({ opacityProperty: true, visibilityProperty: true }) &&
      text.getBoundingClientRect().width,
  );
  return texts.map((text) => {
    // An exported file has no web fonts, so a text has another width there, but the same anchor.
    const { left, width, y } = text.getBoundingClientRect();
    const x = left + width * { start: 0, middle: 0.5, end: 1 }[getComputedStyle(text).textAnchor];
    return {
      text: [...text.childNodes]
        .filter(({ localName }) => localName !== "title")
        .map((node) => node.textContent)
        .join(""),
      x: (x - origin.x) / scale,
      y: (y - origin.y) / scale,
    };
  });
}

async function exportFigure(browser, base) {
  const author = await Learner.open(browser, base, { query: "&mode=playground&clock=manual" });
  const { page } = author;
  for (const line of COMMANDS) {
    await api(page).exec(line, { shell: "shell 1" });
    await api(page).advance(300);
  }
  const hash = await api(page).hash();
  await author.openPictureDialog();
  const choose = async (name, hasText) =>
    page
      .getByRole("combobox", { name })
      .selectOption(await page.locator("dialog option", { hasText }).first().textContent());
  await choose("Show", "Both");
  await choose("From", "later");
  await choose("To", "sim kill");
  await author.button("Record").click();
  await page.getByText("“From” must not be after “To”.").waitFor();
  await choose("From", "grant 5");
  await author.button("Record").click();
  await page.getByRole("link", { name: "Download the figure" }).waitFor({ timeout: 150_000 });
  const [saved] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("link", { name: "Download the figure" }).click(),
  ]);
  assert.equal(await api(page).hash(), hash, "recording leaves the session as it was");
  const html = readFileSync(await saved.path(), "utf8");
  await author.leave();
  return html;
}

async function exported(browser, base) {
  const html = await exportFigure(browser, base);
  assert.ok(gzipSync(html).length < 100_000);
  const post =
    '<!doctype html><script src="app/etcd-scope.js"></script><body text="white"><pre><code># etcdscope: figure=figure.html</code></pre>';
  const blog = await host({ "/": folder({ "figure.html": html, "index.html": post }), "/app/": distPath() });
  const { page, context, troubles } = await watchedPage(browser, "http://", {
    mode: null,
    viewport: { width: 770, height: 700 },
    reducedMotion: "reduce",
  });
  await page.goto(blog.url);
  await page.frameLocator("iframe").locator("html[data-theme=dark] .animated").waitFor();
  assert.deepEqual(
    blog.asked.filter((path) => path !== "/favicon.ico").map((path) => path.replace(/-[\da-f]{16}/, "")),
    ["/", "/app/etcd-scope.js", "/app/blocks.js", "/figure.html"],
  );

  const strict = await host({ "/": folder({ "figure.html": html, "index.html": post }), "/app/": distPath() }, () => ({
    "content-security-policy": "default-src 'self'; img-src data:",
  }));
  // The browser reports the blocked script, so this page's console is not watched.
  const blocked = await browser.newPage();
  await blocked.goto(strict.url);
  await blocked.frameLocator("iframe").locator("html[data-theme=dark] .animated").waitFor();
  await blocked.close();
  strict.close();

  await page.goto(`${blog.url}figure.html`);
  await page.getByText("Text description").click();
  assert.ok((await page.locator("ol").innerText()).includes(MARKUP));
  assert.equal(await page.locator("img, b, i").count(), 0);
  assert.equal(await page.getByRole("button").innerText(), "Play", "with reduced motion, it does not start by itself");
  assert.match(await page.locator("[role=img]").textContent(), /^(?!.*later)(?=.*<i>).*<b>&/);

  // The last frame is what the app draws behind the link, at the same size. The app calls that moment "past".
  const live = await context.newPage();
  await live.setViewportSize({ width: 1366, height: 650 });
  await live.goto(
    new URL(base).origin + (await page.getByRole("link", { name: "Try it yourself" }).getAttribute("href")),
  );
  await live.locator("[data-rest=here] [data-tab=playground] [data-past=true]").waitFor({ timeout: 60_000 });
  for (const [index, selector] of [".learn-cluster", ".store"].entries()) {
    const frame = page.locator("svg").nth(index);
    await live.locator(selector).evaluate(
      async (picture, [width, height, kind]) => {
        picture.querySelector(":scope > small")?.remove();
        const { rendered, resize } = await import(
          new URL(`${document.documentElement.dataset.parts ?? "."}/pictures.js`, location.href)
        );
        await resize(picture, kind, Number(width));
        picture.style.height = `${height}px`;
        await rendered().then(rendered);
      },
      [await frame.getAttribute("width"), await frame.getAttribute("height"), ["cluster", "store"][index]],
    );
    const [expected, actual] = [await live.locator(selector).evaluate(drawnTexts), await frame.evaluate(drawnTexts)];
    assert.ok(expected.length > 5, JSON.stringify(expected));
    const isDrawn = ({ text, x, y }) =>
      text === "past" || actual.some((other) => other.text === text && Math.hypot(other.x - x, other.y - y) < 3);
    assert.deepEqual(
      expected.filter((text) => !isDrawn(text)),
      [],
      JSON.stringify(actual),
    );
  }
  assert.deepEqual(troubles, []);
  await context.close();
  blog.close();
}

async function inAnArticle(browser, base) {
  const { page, context, troubles, requests } = await watchedPage(browser, base, { mode: null });
  await page.goto(`${base}lessons/core-leases.en.html`);
  const figure = page.locator("#step-3 .animated");
  await figure.scrollIntoViewIfNeeded();
  await figure.getByRole("button", { name: "Pause" }).click();
  await figure.getByRole("slider").press("Home");
  assert.doesNotMatch(await figure.locator("[role=img]").textContent(), /expired/);
  await figure.getByRole("button", { name: "Play" }).click();
  await figure.getByRole("button", { name: "Replay" }).waitFor();
  assert.match(await figure.locator("[role=img]").textContent(), /expired/);
  assert.deepEqual([...(await violations(page)), ...troubles, ...requests.filter((url) => url.includes(".wasm"))], []);
  await context.close();
}

async function everyCoreLesson() {
  const files = readdirSync(distPath("lessons")).filter((file) => /^core-.*\.html$/.test(file));
  assert.equal(files.length, 20);
  for (const file of files) {
    const { frames } = JSON.parse(
      /application\/json">(.*?)<\/script>/.exec(readFileSync(distPath("lessons", file), "utf8"))[1],
    );
    assert.notDeepEqual(frames[0].wide, frames.at(-1).wide, file);
  }
}

export const visits = [
  ["figures: an export ends as the live app does, and keeps markup as text", exported, { replay: true }],
  ["figures: an article's figure plays, pauses, scrubs and replays", inAnArticle, { published: true }],
  ["figures: each core lesson's article has one", everyCoreLesson, { full: true, published: true }],
];
