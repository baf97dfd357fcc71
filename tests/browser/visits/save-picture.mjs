// The "Save a picture" dialog.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

import { violations } from "../axe.mjs";
import { Learner } from "../learn.mjs";
import { Visitor } from "../visitor.mjs";

async function download(page, name) {
  const [saved] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("dialog").getByRole("button", { name }).click(),
  ]);
  return { name: saved.suggestedFilename(), bytes: readFileSync(await saved.path()) };
}

/** Parses an SVG file as XML, and returns its element names and text. */
const parse = (page, bytes) =>
  page.evaluate((text) => {
    const svg = new DOMParser().parseFromString(text, "image/svg+xml");
    return {
      names: [...new Set([...svg.querySelectorAll("*")].map(({ localName }) => localName))],
      text: svg.documentElement.textContent,
    };
  }, bytes.toString());

async function markupStaysText(browser, base) {
  const learner = await Learner.open(browser, base, { query: "&mode=playground", reducedMotion: "reduce" });
  const { page } = learner;
  await learner.enter("etcdctl put '<b>&' '<script>'; etcdctl put bell $'\\x07'", "OK");
  await learner.byTestId("rev-3-0").waitFor();
  await learner.openPictureDialog();
  await page.getByRole("dialog").waitFor();
  assert.deepEqual(await violations(page), []);

  const svg = await download(page, "Save “Store” as SVG");
  assert.equal(svg.name, "etcdscope-store.svg");
  const { names, text } = await parse(page, svg.bytes);
  assert.deepEqual(
    names.filter((name) => !/^(svg|g|rect|circle|path|text|tspan|clipPath|defs|pattern)$/.test(name)),
    [],
  );
  assert.ok(text.includes("<b>&") && text.includes("<script>"), text);
  assert.doesNotMatch(svg.bytes.toString(), /var\(|oklch|class=|style=/);

  const png = await download(page, "Save “Store” as PNG");
  const { width } = await learner.byTestId("store").boundingBox();
  assert.equal(png.bytes.readUInt32BE(16), 2 * Math.round(width));
  await page.keyboard.press("Escape");
  await page.locator("dialog.save-picture").waitFor({ state: "detached" });
  await learner.leave();
}

async function htmlPicture(browser, base) {
  const learner = await Learner.open(browser, base, { query: "&lesson=partition&goto=3", reducedMotion: "reduce" });
  await learner.page.locator(".log-picture").getByText("put price 20").first().waitFor();
  await learner.openPictureDialog();
  const { text } = await parse(learner.page, (await download(learner.page, "Save “Raft log” as SVG")).bytes);
  assert.match(text, /put price 11[^]*put price 20/);
  await learner.leave();
}

async function workbench(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.openPictureDialog();
  const { text } = await parse(visitor.page, (await download(visitor.page, "Save “Cluster” as SVG")).bytes);
  assert.match(text, /infra1[^]*infra2[^]*infra3/);
  await visitor.leave();
}

export const visits = [
  ["save picture: SVG and PNG, in which markup in keys and values stays text", markupStaysText],
  ["save picture: a picture that is drawn in HTML becomes SVG text", htmlPicture, { full: true }],
  ["save picture: from the Workbench's menu", workbench, { full: true }],
];
