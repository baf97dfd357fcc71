// Working on the playground's pictures: the inspector, its actions, the look into the future, and scenes.

import { api } from "./api.mjs";
import { codeEditor } from "./editor.mjs";
import { violations } from "./axe.mjs";
import { Learner } from "./learn.mjs";
import { illegibleText } from "./legibility.mjs";
import { expect, test } from "./playwright/fixtures.mjs";

const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };

const open = (browser, appUrl, query, options) =>
  Learner.open(browser, appUrl, { query, reducedMotion: "reduce", ...options });
const row = (user, key) => user.byTestId("store").locator(`[data-key="${key}"]`);
const hash = (user) => api(user.page).hash();

test("inspector: an old version is restored by a visible command, without losing what was typed", async ({
  browser,
  appUrl,
}) => {
  const user = await open(browser, appUrl, "&scene=config");
  const inspector = user.byTestId("selection");
  const labels = row(user, "/config/app").locator(".store-text");
  await expect(labels).toHaveText([/^\{"/, "pool: 20 → 50", "db: pg-1 → pg-2", /^pool.* → 0/]);
  await user.prompt().fill("echo mine");
  await user.byTestId("rev-5-0").click();
  await expect(inspector.locator("[data-field=previous]")).toHaveText('Revision 3 had "db":"pg-1"');
  expect(await violations(user.page)).toEqual([]);

  await user.button("Restore").click();
  await expect(user.prompt()).toHaveValue(/^etcdctl txn <<'EOF'\nmod\("\/config\/app"\) = "6"/);
  await expect(user.byTestId("health-revision")).toHaveText(/6$/);
  await user.page.keyboard.press("Enter");
  await user.printed("SUCCESS");
  await expect(inspector.getByRole("button", { name: /^rev 7 same as rev 5/ })).toBeVisible();

  await user.page.keyboard.press("Escape");
  await expect(inspector).toHaveCount(0);
  expect(await user.page.evaluate(() => localStorage.getItem("etcdscope.history"))).toContain("echo mine");
  await user.leave();
});

test("inspector: the keyboard reaches a lease, whose action runs as Go", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl, "&scene=discovery");
  const rows = user.page.getByRole("group", { name: /^Keys and their values/ });
  for (const key of ["ArrowDown", "ArrowDown", "ArrowRight", "Enter"]) await rows.press(key);
  const inspector = user.page.getByRole("region", { name: "Lease B" });
  await expect(inspector).toBeFocused();
  await expect(inspector).toContainText("No client keeps it alive.");
  await expect(inspector.locator(".pile b")).toHaveText(["Lease A", "Lease B", "Lease C"]);

  await inspector.getByRole("button", { name: "Go", exact: true }).press("Enter");
  await user.button("Revoke").press("Enter");
  await expect(inspector.locator("pre")).toHaveText(/^cli\.Revoke\(ctx, 0x[0-9a-f]{16}\)$/);
  await user.button("Open in the Go editor").press("Enter");
  await user.page.locator(".learn-editor").getByRole("button", { name: "Run" }).click();
  await expect(row(user, "/services/web/2").locator(".store-tombstone")).toBeAttached({ timeout: 60_000 });
  await user.leave();
});

test("future: dragging right shows what will expire, changes nothing, and equals the skip", async ({
  browser,
  appUrl,
}) => {
  const user = await open(browser, appUrl, "&scene=discovery");
  const { mouse } = user.page;
  const [handle, store] = [await user.byTestId("read-line").boundingBox(), await user.byTestId("store").boundingBox()];
  await user.button("Play").click();
  await mouse.move(handle.x + handle.width / 2, handle.y + 10);
  await mouse.down();
  await mouse.move(store.x + store.width - 22, handle.y + 10, { steps: 5 });
  await mouse.up();
  await expect(user.byTestId("store-sentence")).toHaveText("In 30 s, lease B and 1 key will be gone.");
  await expect(user.byTestId("time-label")).toHaveText("Paused to look ahead");
  await expect(user.page.locator(".store-key.deleted")).toHaveText(["/services/web/2"]);
  const before = await hash(user);
  await user.byTestId("read-line").press("PageDown");
  await user.byTestId("read-line").press("PageDown");
  await expect(user.byTestId("read-line")).toHaveAttribute("aria-valuetext", "In 10 s, nothing will have expired.");
  expect(await hash(user)).toBe(before);

  await user.prompt().pressSequentially("x");
  await expect(user.page.locator(".store-future-line")).toHaveCount(0);
  await user.prompt().fill("");
  for (let press = 0; press < 3; press += 1) await user.byTestId("read-line").press("PageUp");
  await user.button("Skip 30 s").click();
  await expect(row(user, "/services/web/2").getByTestId("rev-5-0")).toBeVisible();
  await user.leave();
});

test("jobs: a keep-alive has one name, and its lease shows when its only member dies", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl, "&mode=playground");
  await user.chooseEndpoint({ label: "infra1 :2379" });
  await user.enter("lease grant 300", "granted");
  await user.enter("put api-1 up --lease=$LEASE", "OK");
  await user.enter("lease keep-alive $LEASE", "keepalived");
  await expect(user.byTestId("shell-shell 1")).toHaveText("Renewing api-1");
  await expect(user.page.locator(".learn-client__name")).toHaveText(["you", "Renewing api-1"]);
  await expect(user.page.locator("[data-renewal=active] .store-left")).toContainText("A ·");
  await expect(user.page.locator(".learn-client[data-state=troubled]")).toHaveCount(0);

  await user.button("Kill the leader").click();
  await user.health("leader", /infra[23]/);
  await expect(user.page.locator(".learn-client[data-state=troubled]")).toContainText("api-1 reconnecting");
  await expect(user.page.getByRole("log").locator(".waiting")).toContainText("infra1");
  await user.page.locator("[data-renewal=stalled] .store-bar").click();
  await expect(user.byTestId("selection")).toContainText("gets no answers from infra1, its only endpoint");
  await user.button("Renew with all endpoints").dblclick();
  await expect(user.page.getByRole("log").last()).toContainText(/keep-alive \w+ --endpoints=.*:2379,.*:22379,.*:32379/);
  await expect(user.page.locator("[data-renewal=active]")).toHaveCount(1, { timeout: 30_000 });
  await user.leave();
});

test("store: counts are of live keys, and the picture returns from the past after a write", async ({
  browser,
  appUrl,
}) => {
  const user = await open(browser, appUrl, "&mode=playground");
  await user.exec(
    "for city in 订单 支付 用户; do etcdctl put 服务/$city/a-very-long-path-that-cannot-fit-in-the-name-column/地址 x; done",
  );
  await user.exec("for i in $(seq 40); do etcdctl put /orders/$i x; done; etcdctl del /orders/ --prefix");
  await expect(user.page.locator(".store-tools")).toHaveText("3 keys");
  await expect(row(user, "/orders/").locator(".store-tombstone")).toBeVisible();
  await expect(user.page.locator(".store-key")).toHaveText([/orders/, /支付/, /用户/, /订单/]);
  expect(await illegibleText(user.page, ".store")).toEqual([]);

  await user.exec("for i in $(seq 30); do etcdctl put counter $i; done");
  await user.button("earlier revisions").click();
  await expect(user.byTestId("store-sentence")).toContainText("This is the past");
  await user.enter("put counter last", "OK");
  await expect(user.byTestId("rev-76-0")).toBeVisible();
  await user.leave();
});

test("store: a small service fits, and beyond that its hidden rows are counted", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl, "&scene=discovery", { viewport: { width: 1366, height: 650 } });
  const [above, below] = ["rows-above", "more-rows"].map((act) => user.page.locator(`[data-act=${act}]`));
  await user.exec("for key in /config/a /config/b /jobs/a /jobs/b; do etcdctl put $key x; done");
  await expect(user.page.locator(".store-key")).toHaveCount(7);
  await expect(above.or(below)).toHaveCount(0);
  await user.showTab("heap");
  await expect(user.byTestId("lease-heap").locator("[data-renewal=active]")).toHaveCount(2);
  await user.showTab("store");

  await user.exec("for key in {a..z}; do etcdctl put $key x; done");
  await above.click();
  await expect(below).toHaveText(/^\d+ below$/);
  await expect(user.page.locator(".store-pinned .store-watch-status")).toBeInViewport({ ratio: 1 });
  await user.leave();
});

test("inspector: a member shows its Raft log, and its fault buttons act at once", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl, "&scene=config");
  const inspector = user.byTestId("selection");
  await user.page.locator('.learn-cluster [data-member="2"]').click();
  await expect(inspector.getByRole("listitem").filter({ hasText: "term 2" }).first()).toHaveText(
    /term 2put \/config\/app\s*rev 6$/,
  );
  await inspector.getByRole("button", { name: "Kill" }).click();
  await expect(inspector.getByRole("button", { name: "Restart" })).toBeVisible();
  await expect(user.prompt()).toHaveValue("");
  await user.leave();
});

test("scenes: one has a URL, survives a reload, can be undone, and keeps the Go code", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl, "&mode=playground");
  const [title, code] = [user.page.getByRole("heading", { level: 1 }), codeEditor(user.page, /^(Source code|源代码)$/)];
  await user.enter("put mine kept", "OK");
  await user.goButton().click();
  await code.fill("// my program");
  await user.button("Scenes").click();
  await user.page.getByRole("menuitem", { name: "A lock" }).click();
  await expect(user.page).toHaveURL(/scene=lock/);
  await expect(user.page.locator("[data-job] .learn-client__name")).toHaveText([
    "Lock holder A",
    "Lock waiter B",
    "Lock waiter C",
  ]);
  await user.goButton().click();
  await expect.poll(code.inputValue).toBe("// my program");
  await user.button("Close the Go editor").click();

  await user.page.reload();
  await user.loaded();
  await expect(title).toHaveText("A lock");
  await user.button("Undo").click();
  await expect(row(user, "mine")).toBeVisible();
  await expect(user.page).not.toHaveURL(/scene=/);
  await user.button("Redo").click();
  await user.page.locator(".store-lease", { hasText: "A ·" }).locator(".store-bar").click();
  await user.button("Stop its client (Ctrl-C)").click();
  await expect(user.page.locator("[data-job] .learn-client__name")).toHaveText(["Lock holder B", "Lock waiter C"]);

  await user.page.goto(`${appUrl}?lang=en&scene=nothing`);
  await expect(user.byTestId("playground-note")).toContainText("There is no scene named “nothing”");
  await user.leave();
});

test("inspector: on a phone, taps renew a lease", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl, "&scene=discovery", { ...PHONE, lang: "zh" });
  await user.page.locator(".store-lease:not([data-renewal]) .store-bar").tap();
  await expect(user.button("持续续约")).toBeInViewport({ ratio: 1 });
  await expect(user.byTestId("store")).toBeInViewport({ ratio: 1 });
  await user.button("持续续约").tap();
  await user.page.locator(".prompt").getByRole("button", { name: "运行" }).tap();
  await expect(user.page.locator(".store-lease[data-renewal=active]")).toHaveCount(3);

  // With two leases, the labels are above the bars. The gap between them is part of the target.
  await user.page.goto(`${appUrl}?lang=zh&scene=election`);
  await user.page.locator(".store-bar").first().tap();
  await expect(user.page.getByRole("region", { name: "租约 A" })).toBeVisible();

  await user.leave();
});

test("store: selecting a key keeps the filter", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl, "&mode=playground");
  await user.exec("for i in {1..20}; do etcdctl put /sku/$i x; done");
  const filter = user.page.getByPlaceholder("Filter keys");
  await filter.fill("sku/7");
  await row(user, "/sku/7").locator(".store-value").click();
  await expect(user.byTestId("selection")).toContainText("/sku/7");
  await expect(filter).toHaveValue("sku/7");
  await user.leave();
});

test("store: without a quorum, the forecast says that countdowns will start again", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl, "&scene=discovery");
  for (const member of ["infra1", "infra2"]) await user.exec(`sim kill ${member}`);
  await user.byTestId("read-line").press("PageUp");
  await expect(user.byTestId("store-sentence")).toContainText("When a quorum returns, their countdowns start again.");
});
