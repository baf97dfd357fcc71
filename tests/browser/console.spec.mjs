// The playground's console. tests/native/session/console checks the rules of its transcript.

import { violations } from "./axe.mjs";
import { Ear } from "./ear.mjs";
import { Learner } from "./learn.mjs";
import { expect, test } from "./playwright/fixtures.mjs";

const open = (browser, appUrl, options) =>
  Learner.open(browser, appUrl, { query: "&mode=playground", reducedMotion: "reduce", ...options });
const log = (user) => user.page.getByRole("log");
const jobs = (user) => user.page.locator("[data-job] .learn-client__name");
const revision = (user) => expect.poll(async () => (await user.state()).revision);

async function submit(user, line) {
  await user.prompt().fill(line);
  await user.prompt().press("Enter");
}

test("console: a watch has a row, and prints its DELETE after the lease expires", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl);
  await user.type("city=paris; etcdctl lease grant 600");
  await user.type("etcdctl watch city");
  await expect(jobs(user)).toHaveText(["Watching city"]);
  await user.type("etcdctl put city $city --lease=$LEASE");
  await user.button("Skip until lease A expires").click();
  const entries = log(user).locator(".entry:not(:empty)");
  await expect(entries.nth(-2)).toHaveText(/^Lease A expired.*rev 3/);
  await expect(entries.last()).toHaveText(/^Watching city.*DELETE/);

  await jobs(user).click();
  await expect(log(user)).not.toContainText(/granted|expired|OK/);
  await expect(log(user)).toContainText(/PUT.*paris.*DELETE/);
  await user.button("Show all").click();
  await expect(log(user)).toContainText("granted");

  await user.button("Stop Watching city").click();
  await expect(jobs(user)).toHaveCount(0);
  await expect(log(user)).toContainText("Stopped: Watching city");
  await expect(user.prompt()).toBeFocused();
  await user.types("echo $city", "paris");
  await user.leave();
});

test("console: the keyboard replays and undoes from a command, and the past asks first", async ({
  browser,
  appUrl,
}) => {
  const user = await open(browser, appUrl);
  const { keyboard } = user.page;
  const margin = (value) =>
    user.page.locator(".entry", { hasText: `etcdctl put a ${value}` }).getByRole("button", { name: "actions" });
  const question = user.page.getByRole("group", { name: /^You are looking at the past/ });
  const press = async (...keys) => {
    for (const key of keys) await keyboard.press(key);
  };
  for (const value of [1, 2, 3]) await user.type(`etcdctl put a ${value}`);
  await user.button("Pause").click();

  await user.page.locator("#shell-panel").focus();
  await press("Tab");
  await expect(margin(3)).toBeFocused();
  // The first stop is the earlier command's *Why?* button.
  await press("ArrowUp", "ArrowUp", "Enter");
  await expect(margin(2)).toHaveAttribute("aria-expanded", "true");
  await press("Tab", "Tab", "Tab", "Tab");
  await expect(user.button("Undo this and later")).toBeFocused();
  await press("Enter");
  await revision(user).toBe(2);
  await expect(log(user)).not.toContainText(/put a [23]/);
  await expect(user.prompt()).toBeFocused();
  await user.button("Redo").click();
  await revision(user).toBe(4);

  // A replay lasts until the present, which is now far away.
  await user.advance(120_000);
  await user.type("etcdctl put a 4");
  await margin(2).press("Enter");
  await press("Tab", "Tab", "Tab");
  await expect(user.button("Replay from here")).toBeFocused();
  await press("Enter");
  await expect(user.byTestId("status")).toHaveAttribute("data-past", "true");
  await expect(log(user).locator(".entry[data-later]").last()).toContainText("put a 4");
  await expect(log(user).locator(".entry:not([data-later])", { hasText: "put a 3" })).toBeVisible();

  await submit(user, "etcdctl put b 1");
  await question.getByRole("button", { name: "Cancel" }).click();
  await expect(user.prompt()).toHaveValue("etcdctl put b 1");
  await expect(log(user)).not.toContainText("put b");
  await press("Enter");
  await question.getByRole("button", { name: "Run it now instead" }).click();
  await expect(log(user)).toContainText(/put a 4.*put b 1/);
  await user.runOn();
  await revision(user).toBe(6);
  await user.leave();
});

test("console: a screen reader hears a command's output, but only the start of a job's", async ({
  browser,
  appUrl,
}) => {
  const ear = new Ear();
  const user = await open(browser, appUrl, { prepare: (page) => ear.listen(page) });
  await user.type("echo spoken | tr a-z A-Z");
  await expect.poll(() => ear.heard.map(({ text }) => text).join()).toContain("SPOKEN");

  await user.type("for i in {1..600}; do echo tick$i; sleep 1; done");
  await jobs(user).waitFor();
  for (let tick = 0; tick < 20; tick += 1) {
    await user.advance(1000);
    await user.keepDrawing(30);
  }
  // The clock also runs by itself, and the transcript folds all but the latest lines.
  await user.printed(/^tick([2-9]\d|\d{3})$/);
  const heard = (await ear.words(1)).join();
  expect(heard.match(/tick\d+/g)?.length ?? 0, heard).toBeLessThanOrEqual(4);
  await user.leave();
});

test("console: find, copy, history, an editor and a program that reads input", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl, { permissions: ["clipboard-read", "clipboard-write"] });
  const { keyboard } = user.page;
  await user.type("seq 500 | sed s/^/line/");
  await expect(log(user)).not.toContainText("line250");
  await keyboard.press("Control+f");
  await user.page.getByRole("textbox", { name: "Find in the output" }).fill("line250");
  await expect(log(user).locator("[data-found=here]")).toHaveText("line250");
  await expect(log(user).locator("[data-found=here]")).toBeInViewport();
  await keyboard.press("Escape");
  await expect(user.prompt()).toBeFocused();

  await user.share();
  await user.chooseExport("Copy the console");
  const lines = Array.from({ length: 500 }, (_, index) => `line${index + 1}\n`).join("");
  await expect
    .poll(() => user.page.evaluate(() => navigator.clipboard.readText()))
    .toContain(`$ seq 500 | sed s/^/line/\n${lines}`);
  await keyboard.press("Escape");

  await submit(user, "nano note");
  await expect(user.page.getByRole("textbox", { name: /note$/ })).toBeFocused();
  await keyboard.type("saved text");
  await keyboard.press("Control+s");
  await expect(user.prompt()).toBeFocused();
  await user.types("cat note", "saved text");

  await user.type("tr a-z A-Z");
  await expect(user.byTestId("terminal")).toContainText("Input for tr");
  await submit(user, "typed");
  await user.page.getByRole("button", { name: "End input" }).click();
  await user.printed(/^TYPED$/);
  await expect(user.byTestId("terminal")).not.toContainText("Input for");
  for (const line of ["typed", "tr a-z A-Z", "cat note"]) {
    await keyboard.press("ArrowUp");
    await expect(user.prompt()).toHaveValue(line);
  }
  await user.leave();
});

test("console: a write survives Kill the leader, and its OK follows the election", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl);
  await expect(user.byTestId("endpoint").locator(":checked")).toHaveText("all members");
  await user.types("etcdctl put a 1", "OK");
  await user.button("Kill the leader").click();
  await user.health("leader", /infra[23]/);
  await user.types("etcdctl put a 2", "OK");
  await expect(log(user)).toContainText(/infra1 killed.*infra[23].*leader.*put a 2/);
  await expect(user.byTestId("endpoint").locator(":checked")).toHaveText("all members");
  await user.leave();
});

test("console: the first command in a paused scene follows the scene's task", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl, { query: "&scene=discovery" });
  await user.enter("etcdctl put mine 1", "put mine 1");
  expect(await log(user).innerText()).toMatch(/Service discovery[^]*put mine 1/);
  await user.leave();
});

for (const lang of ["en", "zh"]) {
  test(`console: a busy transcript is accessible in both themes (${lang})`, async ({ browser, appUrl }) => {
    const user = await open(browser, appUrl, { lang, viewport: { width: 1366, height: 1500 } });
    const check = async () => {
      for (const theme of ["light", "dark"]) {
        await user.page.locator("html").evaluate((root, theme) => (root.dataset.theme = theme), theme);
        expect(await violations(user.page, ".console"), theme).toEqual([]);
      }
    };
    for (const line of [
      "etcdctl watch /web/ --prefix",
      "etcdctl lease grant 30",
      "etcdctl lease keep-alive $LEASE",
      "etcdctl put /web/1 up --lease=$(etcdctl lease grant 5 | cut -d' ' -f2)",
      "etcdctl gte /web/1",
      "seq 100; yes same | head -5",
      `printf 'mod("a") = "9"\\n\\n\\n\\n' | etcdctl txn`,
      "sim kill infra1",
    ])
      await user.type(line);
    await user.advance(25_000);
    await user.printed("DELETE");
    await user.page.locator("[data-entry=command] button.entry__margin").last().click();
    await check();

    await user.byTestId("scrubber").press("ArrowLeft");
    await user.byTestId("scrubber").press("ArrowLeft");
    await submit(user, "etcdctl put b 1");
    await expect(user.page.locator(".console__question")).toBeVisible();
    await expect(log(user).locator("[data-later]").first()).toBeVisible();
    await check();
    await user.leave();
  });
}

test("console: a put that waits for its value does not swallow the next command", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl, { query: "&mode=playground", reducedMotion: "reduce" });
  const submit = async (line) => {
    await user.prompt().fill(line);
    await user.page.keyboard.press("Enter");
  };
  await submit("put a");
  await user.page.getByText("put is waiting for a value.").waitFor();
  await user.prompt().fill("put a 1");
  await user.byTestId("swallow-warning").waitFor();
  await user.page.keyboard.press("Enter");
  await expect(user.byTestId("health-revision")).toHaveText("r2");
  expect((await user.exec("etcdctl get a --print-value-only")).stdout).toBe("1\n");
  await submit("txn");
  await user.button("Use the form").click();
  await user.page.getByRole("group", { name: "txn" }).waitFor();
  await user.leave();
});

test("console: an election names no wrong leader, and a killed client is called killed", async ({
  browser,
  appUrl,
}) => {
  const user = await open(browser, appUrl, { query: "&scene=election" });
  await expect(user.page.locator("[data-read] text")).toHaveText(["rev 3", "rev 3", "rev 3"]);
  await user.page.locator("[data-act=kill-job]").first().press("Enter");
  await expect(log(user)).toContainText("Killed: Election");
  await user.leave();
});
