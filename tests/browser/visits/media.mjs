// The same page elsewhere: on paper, in colours that the system chooses, in another page's frame.

import assert from "node:assert/strict";

import { watchedPage } from "../browser.mjs";
import { Visitor } from "../visitor.mjs";

/** On paper, A4 here, nothing lies over anything else. */
async function paper(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  await visitor.types("etcdctl put hello world", "OK");
  await page.emulateMedia({ media: "print" });
  await page.setViewportSize({ width: 794, height: 1123 });
  const panels = ["stage", "terminal", "store"];
  // All at one moment: the page is laid out anew meanwhile.
  const overlapping = () => page.evaluate((panels) => {
    const find = (id) => document.querySelector(`[data-testid="${id}"]`)?.getBoundingClientRect();
    const boxes = panels.map((id) => [id, find(id)]).filter(([, it]) => it?.width);
    const before = (end, start) => end <= start + 1;
    const apart = (a, b) =>
      before(a.bottom, b.top) || before(b.bottom, a.top) || before(a.right, b.left) || before(b.right, a.left);
    const pairs = boxes.flatMap(([one, a], at) =>
      boxes.slice(at + 1).filter(([, b]) => !apart(a, b)).map(([other]) => `${one} and ${other} lie over one another`));
    return boxes.length < 3 ? [`on paper: ${boxes.map(([id]) => id)}`] : pairs;
  }, panels);
  let found = [];
  await visitor.until(async () => (found = await overlapping()).length === 0, () => found.join(", "), 10_000);
  await visitor.leave();
}

/** How many dots of a picture are neither black, white nor grey. */
function coloured(page, png) {
  return page.evaluate(async (png) => {
    const image = new Image();
    image.src = `data:image/png;base64,${png}`;
    await image.decode();
    const drawing = new OffscreenCanvas(image.width, image.height).getContext("2d");
    drawing.drawImage(image, 0, 0);
    const { data } = drawing.getImageData(0, 0, image.width, image.height);
    let count = 0;
    for (let at = 0; at < data.length; at += 4) {
      const dot = data.slice(at, at + 3);
      count += Math.max(...dot) - Math.min(...dot) > 30;
    }
    return count;
  }, png.toString("base64"));
}

/** Where the system chooses the colours, the chosen tab has an edge in that of what is chosen. */
async function colours(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  await page.emulateMedia({ forcedColors: "active" });
  const tab = page.locator("#tab-heap");
  const look = async () => {
    await visitor.prompt().focus();
    await page.mouse.move(0, 0);
    return coloured(page, await tab.screenshot({ animations: "disabled" }));
  };
  assert.equal(await look(), 0);
  await tab.click();
  assert.ok((await look()) > 20, "nothing but its letters marks the chosen tab");
  await visitor.leave();
}

/** Runs in the page: the pairs of signs of one kind that look alike in a picture, each cut out by its
    box. */
async function alike([png, signs]) {
  const image = new Image();
  image.src = `data:image/png;base64,${png}`;
  await image.decode();
  const drawing = new OffscreenCanvas(image.width, image.height).getContext("2d", { willReadFrequently: true });
  drawing.drawImage(image, 0, 0);
  const dots = signs.map(({ x, y, size }) => drawing.getImageData(x, y, size, size).data);
  const differ = (a, b) => a.reduce((count, value, at) => count + (Math.abs(value - b[at]) > 20), 0) / 3;
  const pairs = signs.flatMap((a, one) => signs.slice(one + 1).map((b, at) => [a, b, one, one + 1 + at]));
  return pairs.filter(([a, b, one, other]) => a.kind === b.kind && differ(dots[one], dots[other]) < 16)
    .map(([a, b]) => `${a.name} and ${b.name}`);
}

/** Whoever sees fewer colours tells all signs of the legend from one another. */
async function fewerColours(browser, base) {
  for (const theme of ["light", "dark"]) {
    const visitor = await Visitor.open(browser, base, { mode: "workbench", query: `&theme=${theme}`, deviceScaleFactor: 2 });
    const { page, context } = visitor;
    await visitor.pause();
    await visitor.button("Legend").click();
    const boxes = page.locator(".legend .glyph-box");
    await boxes.first().waitFor();
    const signs = await boxes.evaluateAll((all) => all.map((it) => {
      const { x, y, width } = it.getBoundingClientRect();
      const [kind, name] = [it.closest("section"), it.parentElement].map((it) => it.innerText.trim());
      return { kind, name, x: Math.round(2 * x), y: Math.round(2 * y), size: Math.round(2 * width) };
    }));
    assert.ok(signs.length > 30, `${signs.length} signs`);
    const eyes = await context.newCDPSession(page);
    for (const type of ["protanopia", "deuteranopia", "tritanopia"]) {
      await eyes.send("Emulation.setEmulatedVisionDeficiency", { type });
      const png = (await page.screenshot()).toString("base64");
      assert.deepEqual(await page.evaluate(alike, [png, signs]), [], `${type}, ${theme}`);
    }
    await visitor.leave();
  }
}

/** In a frame the link stands in no address bar that the visitor could see. */
async function sharedInAFrame(browser, base) {
  const watched = await watchedPage(browser, base, { mode: "workbench" });
  const { page } = watched;
  await page.route("**/post", (route) => route.fulfill({
    contentType: "text/html",
    body: `<link rel="icon" href="data:,"><iframe src="${base}?lang=en" width="1300" height="800"
      allow="clipboard-write"></iframe>`,
  }));
  await watched.context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.goto(`${base}post`);
  const frame = page.frameLocator("iframe");
  await frame.getByRole("button", { name: "Share", exact: true }).click();
  await frame.getByRole("button", { name: "Copy link" }).click();
  const status = frame.getByRole("dialog").getByRole("status");
  await status.getByText(/./).waitFor();
  assert.equal(await status.innerText(), "Link copied.");
  assert.deepEqual(watched.troubles, []);
  await watched.context.close();
}

export const visits = [
  ["media: on paper nothing lies over anything", paper],
  ["media: the chosen tab, in the system's colours", colours, { full: true }],
  ["media: signs differ by more than their colours", fewerColours, { full: true }],
  ["media: a link that is shared in a frame", sharedInAFrame, { full: true }],
];
