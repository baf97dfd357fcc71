// Whether the page stands still when the program takes over its first picture, in any engine.

import assert from "node:assert/strict";
import { createServer } from "node:http";

import { serveDist } from "./browser.mjs";

/** Pixels that a thing may move by. */
const JUMP = 4;
export const WINDOWS = [[320, 568], [390, 844], [768, 1024], [844, 390], [1024, 768], [1280, 720], [1440, 900], [2560, 1440]];

/** The page from a host that keeps the program back until it is let go. */
export async function heldDist({ servesFonts = true } = {}) {
  const dist = await serveDist();
  let [go, gone] = [];
  const hold = () => {
    gone = new Promise((done) => (go = done));
  };
  hold();
  const server = createServer(async (request, response) => {
    if (request.url.includes("_bg.wasm")) await gone;
    if (!servesFonts && request.url.endsWith(".woff2")) return response.writeHead(404).end();
    const answer = await fetch(new URL(request.url, dist.url)).catch(() => null);
    if (!answer) return response.destroy(); // The visit is over.
    const type = answer.headers.get("content-type");
    response.writeHead(answer.status, { "content-type": type });
    // What is loaded early keeps a page from being loaded, for which drivers wait.
    const early = /rel="?(?:module)?preload"?/g;
    if (/choice[\w-]*\.js$/.test(request.url)) return response.end((await answer.text()).replace('"preload"', '"held"'));
    response.end(type.startsWith("text/html") ? (await answer.text()).replace(early, "rel=held") : Buffer.from(await answer.arrayBuffer()));
  });
  await new Promise((done) => server.listen(0, "127.0.0.1", done));
  const close = () => {
    server.closeAllConnections();
    server.close();
    dist.close();
  };
  return { url: new URL(new URL(dist.url).pathname, `http://127.0.0.1:${server.address().port}`).href, go: () => go(), hold, close };
}

/** Where everything stands that one can see, by its names, and as the how manieth of that name. */
function places() {
  const found = {};
  for (const element of document.querySelectorAll(".learn *")) {
    const { x, y, width, height } = element.getBoundingClientRect();
    const leaf = !element.children.length || element.matches("svg g, svg text");
    const seen = leaf && width * height > 0 && element.checkVisibility({ visibilityProperty: true, opacityProperty: true });
    // What shows time moves with it.
    if (!seen || element.closest(".time-label, .time-bar__marks, .unseen, [role=status]")) continue;
    // The drawings are scaled from the nearest prerendered size.
    if (element.closest(".store svg, .learn-cluster svg, .log")) continue;
    const region = element.closest("[aria-label]")?.getAttribute("aria-label");
    const name = [region, element.localName, element.getAttribute("class"), element.textContent].join(" ");
    const nth = Object.keys(found).filter((it) => it.startsWith(`${name} #`)).length;
    found[`${name} #${nth}`] = [x, y];
  }
  return found;
}

/** What jumps in one window. `open` gives a page of this size that can `go`, `run` and `until`. */
async function jumps(open, [width, height], query) {
  // The switch to the app's fonts comes later, and moves text by design.
  const host = await heldDist({ servesFonts: false });
  const page = await open({ width, height, keeps: false });
  try {
    await page.go(host.url + query);
    await page.until(() => document.querySelector(".learn svg text") !== null);
    const before = await page.run(places);
    host.go();
    await page.until(() => document.documentElement.dataset.rest === "here");
    // The app measures its panels after its first frame.
    await page.run(async () => {
      for (let frame = 0; frame < 5; frame += 1) await new Promise(requestAnimationFrame);
    });
    const after = await page.run(places);
    assert.ok(Object.keys(before).length > 15, `the picture is empty at ${width}×${height}`);
    const moved = Object.entries(before).map(([name, [x, y]]) => {
      const [toX, toY] = after[name] ?? [Infinity, Infinity];
      return [Math.hypot(toX - x, toY - y), name];
    });
    const far = moved.filter(([by]) => by > JUMP);
    return far.map(([by, name]) => `${width}×${height} ${query}: ${by.toFixed()} px, ${name}`);
  } finally {
    await page.close();
    host.close();
  }
}

export async function standsStill(open) {
  const found = [];
  for (const [nth, size] of WINDOWS.entries()) {
    const themes = nth % 2 ? ["light", "dark"] : ["dark", "light"];
    found.push(...(await jumps(open, size, `?mode=workbench&lang=en&theme=${themes[0]}`)));
    found.push(...(await jumps(open, size, `?mode=workbench&lang=zh&theme=${themes[1]}`)));
    found.push(...(await jumps(open, size, `?mode=learn&lang=${nth % 2 ? "en" : "zh"}`)));
  }
  assert.deepEqual(found, []);
}
