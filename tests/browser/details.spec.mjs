// What the playground shows of Raft, and what its tabs show.

import { violations } from "./axe.mjs";
import { drop, snapshot } from "./databases.mjs";
import { Learner } from "./learn.mjs";
import { expect, test } from "./playwright/fixtures.mjs";

const LAPTOP = { viewport: { width: 1366, height: 650 } };
const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };

const open = (browser, appUrl, query = "", options = LAPTOP) =>
  Learner.open(browser, appUrl, { query: `&mode=playground${query}`, reducedMotion: "reduce", ...options });

test("details: a member shows its term and its own revision, apart from an uncommitted write", async ({
  browser,
  appUrl,
}) => {
  const user = await open(browser, appUrl);
  const { page } = user;
  await user.button("Pause").click();
  for (const line of ["etcdctl put x 1", "sim isolate infra1"]) await user.exec(line);
  await user.exec("etcdctl put x lost --endpoints=127.0.0.1:2379 &");
  await user.advance(4_000);
  await user.exec("etcdctl put x 2 --endpoints=127.0.0.1:22379");
  await user.advance(200);
  await expect(page.locator("[data-read=infra1][data-behind] text")).toHaveText("rev 2");
  await expect(page.locator("[data-read=infra3] text")).toHaveText("rev 3");
  await expect(page.locator(".learn-below .uncommitted + text")).toHaveText("x = lost");
  await expect(user.byTestId("node-infra1")).toContainText("term 2");
  await expect(user.byTestId("node-infra3")).toContainText("term 3");
  await user.showTab("log");
  await expect(page.locator(".log")).toContainText("put x 2");
  await user.leave();
});

test("details: a crashed lock holder keeps its key, and a stopped one releases it", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl, "&scene=lock");
  const keys = async () =>
    (await user.exec("etcdctl get /report/ --prefix --keys-only")).stdout.match(/report/g)?.length;
  const clients = user.page.locator("[data-job]");
  for (const [action, clientsLeft, keysLeft] of [
    ["Kill", 2, 3],
    ["Stop", 1, 2],
  ]) {
    await clients.first().getByText(action, { exact: true }).click();
    await user.advance(500);
    await expect(clients).toHaveCount(clientsLeft);
    expect(await keys()).toBe(keysLeft);
  }
  await user.leave();
});

test("details: renewals add no lines, and a row opens its lease", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl, "&scene=discovery");
  const client = user.page.getByTestId("stage").getByRole("button", { name: /^Renewing .*web\/1$/ });
  await client.click();
  await expect(user.byTestId("selection")).toHaveAccessibleName("Lease A");
  await user.button("Show all").click();
  await user.advance(15_000);
  await user.exec("etcdctl put last 1");
  await expect(user.page.getByRole("log")).toContainText("put last");
  await expect(user.page.getByRole("log").getByText("keepalived")).toHaveCount(2);
  await user.showTab("heap");
  await expect(user.byTestId("lease-heap")).toContainText("Lease A");
  await user.leave();
});

for (const [name, query, options] of [
  ["a laptop", "", LAPTOP],
  ["a projector", "&present=1", LAPTOP],
  ["a phone", "", PHONE],
]) {
  test(`details: each tab has room on ${name}`, async ({ browser, appUrl }) => {
    const user = await open(browser, appUrl, `&scene=discovery${query}`, options);
    for (const tab of ["log", "heap", "storage", "time", "checks"]) {
      await user.showTab(tab);
      const picture = user.page.getByRole("tabpanel");
      await expect(picture).toBeInViewport({ ratio: 0.99 });
      expect((await picture.boundingBox()).height, tab).toBeGreaterThan(220);
      if (options === PHONE) expect(await violations(user.page), tab).toEqual([]);
    }
    await user.leave();
  });
}

test("details: the playground steps, shows messages and opens a second shell", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl);
  await user.button("Pause").click();
  await user.button("Messages").click();
  await user.until(async () => {
    await user.button("Step").click();
    return (await user.page.locator("[data-testid^=msg-]").count()) > 0;
  }, "no message is drawn");
  expect(await user.newShell()).toBe("shell 2");
  await user.chooseShell("shell 1");
  await user.page.reload();
  await expect(user.button("Messages")).toHaveAttribute("aria-pressed", "true");
  await user.leave();
});

test("details: a lesson's cluster has the tabs too, which lead back to the step", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl, { query: "&lesson=partition&goto=2", ...LAPTOP });
  await user.button("Menu").click();
  await user.page.getByRole("menuitem", { name: "Look inside" }).click();
  await expect(user.byTestId("rev-2-0")).toBeVisible();
  await user.button("Back to the lesson").click();
  await user.atStep(2);
  await user.leave();
});

test("details: a rehearsal shows its plan, and the size that it frees", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl);
  const { page } = user;
  await drop(page, ["full.db", snapshot("kubernetes-full-3.7.db")]);
  const largest = user.byTestId("groups").getByRole("row").nth(1);
  await expect(largest).toHaveText(/orders.shop.example\s*1.8 MB\s*17 kB\s*1.8 MB\s*11/);
  await expect(largest).toBeInViewport();
  await user.button("Rehearse on a copy").click();
  for (const [step, result] of [
    ["1. Compact", /Revisions of history: \d · NOSPACE/],
    ["2. Defragment", /Database: 5\d\d kB/],
    ["3. Disarm the alarm", /no NOSPACE alarm/],
  ]) {
    await user.button(step).click();
    await expect(user.byTestId("rehearsal")).toContainText(result);
  }
  await user.leave();
});
