// The released ways to show one part of the app: `view`, `readonly` and an iframe's `height` message.

import { api } from "./api.mjs";
import { expect, test } from "./playwright/fixtures.mjs";

const RUN = `run=${encodeURIComponent("etcdctl put a 1\netcdctl lease grant 600")}`;
const CONSOLE = "[data-testid=terminal]";
const CLUSTER = "[data-testid=node-infra1]";
const tab = (id) => `#tab-${id}[aria-selected=true]`;

/** Each value of `view`, with what it must show and what it must not. */
const VIEWS = [
  ["cluster", [CLUSTER, ".log [data-testid=entry-infra3-9]"], [CONSOLE]],
  ["log", ["[data-testid=entry-infra1-8]", "[data-testid=entry-infra3-9]"], [CONSOLE, CLUSTER]],
  ["terminal", [CONSOLE], [CLUSTER]],
  ["time", ["[data-testid=timeline]"], [CONSOLE, CLUSTER]],
  ...["revisions", "leases", "watchers"].map((id) => [id, [tab("store"), "[data-testid=rev-2-0]"], [CONSOLE, CLUSTER]]),
  ...["storage", "checks"].map((id) => [id, [tab(id)], [CONSOLE, CLUSTER]]),
  ["decisions", [CLUSTER], [CONSOLE]],
  ["request", [".entry__why >> nth=-1"], [CLUSTER]],
  ["program", ["[data-testid=program]"], [CONSOLE, CLUSTER]],
  ["store", ["[data-testid=rev-2-0]"], [CONSOLE, CLUSTER]],
  ["members", [CLUSTER], [CONSOLE, "[data-testid=store]"]],
  ["both", [CLUSTER, "[data-testid=rev-2-0]"], [CONSOLE]],
  ["none", [], [CONSOLE, CLUSTER]],
  ["story", ["[data-testid=catalog]"], [CONSOLE, CLUSTER]],
];

/** Opens a page with the app in an iframe. `send` posts a message to it, and `heard` has those that it has posted. */
async function embed(page, appUrl, query, [width, height] = [700, 450]) {
  const body = `<script>window.heard = []; addEventListener("message", ({ data }) => heard.push(data))</script>
    <iframe src="${appUrl}?lang=en&${query}" width="${width}" height="${height}" style="border: 0"></iframe>`;
  await page.route("**/post.html", (route) => route.fulfill({ contentType: "text/html", body }));
  await page.goto(`${appUrl}post.html`);
  const heard = (type) => page.evaluate((type) => window.heard.filter((message) => message.type === type), type);
  await expect.poll(() => heard("ready")).not.toHaveLength(0);
  const send = (message) =>
    page.evaluate((message) => frames[0].postMessage({ etcdscope: 1, ...message }, "*"), message);
  return { app: page.frames()[1], send, heard };
}

async function expectView(app, [view, shown, hidden]) {
  for (const selector of shown) await expect(app.locator(selector), view).toBeVisible();
  for (const selector of hidden) await expect(app.locator(selector), view).toBeHidden();
}

test("views: the look message shows each of them in turn", async ({ page, appUrl }) => {
  const { app, send } = await embed(page, appUrl, RUN);
  await expect(app.getByRole("log")).toContainText("granted");
  for (const view of VIEWS) {
    await send({ type: "look", view: view[0] });
    await expectView(app, view);
  }
});

test("views: a URL opens each of them", { tag: "@full" }, async ({ page, appUrl }) => {
  for (const view of VIEWS) await expectView((await embed(page, appUrl, `${RUN}&view=${view[0]}`)).app, view);
});

test("views: redis needs its setting, and a lesson's cluster can stand alone", async ({ page, appUrl }) => {
  await expectView((await embed(page, appUrl, "world=redis=true&view=redis")).app, [
    "redis",
    [tab("sides")],
    [CONSOLE],
  ]);
  const { app } = await embed(page, appUrl, "lesson=partition&goto=2&view=cluster");
  await expectView(app, ["lesson", [CLUSTER], [CONSOLE, "[data-testid=story]"]]);
  await expect.poll(async () => (await api(app).state()).revision).toBeGreaterThan(1);
});

test("views: readonly lets the reader look and pause, but change nothing", async ({ page, appUrl }) => {
  const { app } = await embed(page, appUrl, `${RUN}&readonly&view=leases`);
  await expect(app.locator("[data-testid^=lease-]").first()).toBeVisible();
  await app.locator("#tab-storage").click();
  await expect(app.locator(tab("storage"))).toBeVisible();
  const playback = app.getByRole("button", { name: /^(Pause|Play)$/ });
  const before = await playback.getAttribute("title");
  await playback.click();
  await expect(playback).not.toHaveAttribute("title", before);
  const { app: whole } = await embed(page, appUrl, "readonly");
  await whole.locator(CLUSTER).click({ force: true });
  await expect(whole.getByRole("menu")).toHaveCount(0);
  expect((await api(whole).position()).inputs).toBe(0);
});

test("views: the height message asks for the room that long output needs", async ({ page, appUrl }) => {
  const { send, heard } = await embed(page, appUrl, "view=terminal", [700, 300]);
  await send({ type: "run", text: Array.from({ length: 12 }, (_, index) => `etcdctl put k${index} 1`).join("\n") });
  await expect.poll(async () => (await heard("height")).at(-1)?.height).toBeGreaterThan(500);
});

test("views: an iframe that is too low to show a key asks for more height", async ({ page, appUrl }) => {
  const { heard } = await embed(page, appUrl, `${RUN}&view=store`, [700, 100]);
  await expect.poll(async () => (await heard("height")).at(-1)?.height, { timeout: 15_000 }).toBeGreaterThan(130);
});
