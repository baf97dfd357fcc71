// Composing a command: its preview, its choices and its repair.

import { codeEditor } from "./editor.mjs";
import { violations } from "./axe.mjs";
import { Learner } from "./learn.mjs";
import { expect, test } from "./playwright/fixtures.mjs";

const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };
const WITH_KEYBOARD = { width: 390, height: 370 };

const open = (browser, appUrl, query, options) =>
  Learner.open(browser, appUrl, { query, reducedMotion: "reduce", ...options });
const choice = (user, name) => user.page.locator(".composer__choices").getByRole("button", { name }).first();
const section = (user, name) => user.page.getByRole("textbox", { name, exact: true });
const valueOf = async (user, key) => (await user.exec(`etcdctl get ${key} --print-value-only`)).stdout.trim();

async function openGuided(browser, appUrl, query, options) {
  const page = await (await browser.newContext({ reducedMotion: "reduce", ...options })).newPage();
  await page.goto(`${appUrl}?lang=en&${query}`);
  return page;
}

test("composer: a preview draws each effect and changes nothing", { tag: "@replay" }, async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl, "&scene=discovery");
  await expect(user.byTestId("rev-4-0")).toBeVisible();
  const hash = await user.hash();
  for (const [command, sentence, shapes, count] of [
    ["put /services/web/3 x", "in revision 5. It is detached from lease C.", ".store-value.previewed", 1],
    ["get /services --prefix --rev=3", "Reads 2 keys.", ".will-read", 2],
    ["del /services --prefix", "Deletes 3 keys in revision 5.", ".store-value.doomed", 3],
    ["lease revoke $LEASE", "Revokes lease C. Deletes 1 key", ".doomed", 2],
    ["lease grant 9", "Grants lease D for 9 s.", ".store-lease.previewed", 1],
    ["get a --rev=99", "future revision", ".tone--danger", 1],
    ["sim kill infra1", "2 of 3 connected: a quorum", ".tone--hint", 1],
  ]) {
    await user.prompt().fill(command);
    await expect(user.byTestId("preview")).toContainText(sentence);
    await expect(user.byTestId("store").locator(shapes)).toHaveCount(count);
    await expect(user.byTestId("rev-5-0")).toHaveCount(0);
  }
  expect(await violations(user.page)).toEqual([]);
  await user.button("Clear the prompt").click();
  await expect(user.byTestId("preview")).toHaveCount(0);
  expect(await user.hash()).toBe(hash);
  await user.leave();
});

test("composer: a phone needs only keys and values typed", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl, "&mode=playground", PHONE);
  const output = user.page.getByRole("log").first();
  await user.prompt().tap();
  await user.page.setViewportSize(WITH_KEYBOARD);
  const compose = async (...steps) => {
    for (const step of steps)
      await (typeof step === "string" ? user.page.keyboard.type(step) : choice(user, step).tap());
  };
  const run = async (preview, printed) => {
    await expect(user.byTestId("preview")).toContainText(preview);
    for (const part of [user.byTestId("preview"), user.button("Run")]) await expect(part).toBeInViewport({ ratio: 1 });
    await user.button("Run").tap();
    await expect(output).toContainText(printed);
  };
  await compose(/^put/, "color red");
  await run("Creates color", "OK");
  await compose(/^lease/, /^grant/, /^300/);
  await run("Grants lease A", "TTL(300s)");
  await compose(/^put/, /^color/, "blue", /^--lease=/, /^--lease=\$LEASE/);
  await run("expires with lease A", /blue.*OK/);
  await compose(/^get/, /^color/, /^--rev=/, /^--rev=2/);
  await expect(user.page.locator(".will-read")).toBeInViewport({ ratio: 1 });
  await run("Reads 1 key", /--rev=2.*colorred/);
  await compose(/^txn/, /^mod/);
  await section(user, "then").tap();
  await compose(/^put/, /^color/, "green");
  await run("expected 3, found 3. Runs the then branch.", "SUCCESS");
  await compose(/^Previous/);
  await run("expected 3, found 4. Runs the else branch.", "FAILURE");
  await expect(user.page.getByText("expected 3, found 4.").last()).toBeInViewport();
  await compose(/^del/, /^color/);
  await run("Deletes 1 key", /del color.*1/);
  await compose(/^watch/, "color", /^--rev=/, /^--rev=4/);
  await user.button("Run").tap();
  await expect(output).toContainText(/PUT.*green.*DELETE/);
  await user.leave();
});

test("composer: a mistyped command runs repaired, or as typed", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl, "&mode=playground");
  await user.prompt().fill('put cfg {"db": "甲，乙"}');
  await expect(user.byTestId("repair")).toContainText("JSON");
  expect(await violations(user.page)).toEqual([]);
  await user.page.keyboard.press("Enter");
  await expect.poll(() => valueOf(user, "cfg")).toBe('{"db": "甲，乙"}');

  await user.prompt().fill("put cfg －－prefix");
  await user.button("Run as typed").click();
  await expect.poll(() => valueOf(user, "cfg")).toBe("－－prefix");

  await user.prompt().fill("get $UNSET");
  await user.page.keyboard.press("Enter");
  await expect(user.page.getByRole("log")).toContainText("UNSET is not set");
  await expect(user.prompt()).toHaveValue("get $UNSET");
  await user.page.keyboard.type("get");
  await expect(user.prompt()).toHaveValue("get");

  await user.prompt().fill("MULTI");
  await user.page.keyboard.press("Enter");
  await expect(user.page.locator("[data-kind=hint] button").last()).toContainText("etcdctl txn");
  await user.leave();
});

test("composer: a scene, a task and a puzzle stay in view above the keyboard", async ({ browser, appUrl }) => {
  for (const [query, parts, previews] of [
    ["scene=discovery", ["[data-key=ann]", "[data-testid=preview]"], 1],
    [
      "lesson=core-transactions&goto=4",
      [".guide__body > p", ".task-goals", "[data-key=ann]", "[data-testid=preview]"],
      1,
    ],
    ["puzzle=one-more-revision", [".guide__body > p", ".puzzle-goal .store-lanes", ".puzzle-footer"], 0],
  ]) {
    const page = await openGuided(browser, appUrl, query, PHONE);
    const prompt = page.locator(".composer #command");
    await prompt.tap();
    await page.setViewportSize(WITH_KEYBOARD);
    await prompt.fill("put ann 1");
    for (const part of [...parts, "#command", ".prompt__run"]) {
      await expect(page.locator(part).first()).toBeInViewport({ ratio: 0.99 });
    }
    await expect(page.getByTestId("preview")).toHaveCount(previews);
    await page.context().close();
  }
});

test("composer: Go's punctuation is repaired, and its escaped output is decoded", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl, "&mode=playground");
  await user.goButton().click();
  const editor = user.page.locator(".learn-editor");
  await codeEditor(editor, "Source code").fill(
    'package main\nimport "fmt"\nfunc main（） { fmt.Println(`（\\345\\274\\240）`) }',
  );
  await editor.getByRole("button", { name: "Run", exact: true }).click();
  await user.button("Fix it").click();
  await editor.getByRole("button", { name: "Run", exact: true }).click();
  await expect(user.page.locator("[data-decoded]")).toHaveAttribute("data-decoded", "（张）");
  await user.leave();
});

test("composer: an input method's Enter confirms its text without running it", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl, "&mode=playground");
  const ime = await user.page.context().newCDPSession(user.page);
  const compose = async (text) => {
    await ime.send("Input.imeSetComposition", { text: "ni'hao", selectionStart: 6, selectionEnd: 6 });
    await ime.send("Input.dispatchKeyEvent", { type: "rawKeyDown", key: "Enter", windowsVirtualKeyCode: 229 });
    await ime.send("Input.insertText", { text });
  };
  await user.prompt().fill("put a ");
  await compose("你好");
  await expect(user.prompt()).toHaveValue("put a 你好");
  await user.button("Clear the prompt").click();
  await choice(user, /^txn/).click();
  await section(user, "then").fill("put a ");
  await compose("你好");
  await expect(section(user, "then")).toHaveValue("put a 你好");
  await user.button("Run").click();
  await expect.poll(() => valueOf(user, "a")).toBe("你好");
  await user.leave();
});

test("composer: a wide table scrolls alone", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl, "&mode=playground", PHONE);
  await user.enter("member list -w table", "infra3");
  await user.enter("put a 1", "OK");
  await user.page.locator(".shell").evaluate((shell) => (shell.scrollLeft = 200));
  const left = async (rows) => (await user.page.locator(rows).last().boundingBox()).x;
  expect(await left(".row[data-table]")).toBeLessThan(-100);
  expect(await left(".row[data-kind=out]")).toBeGreaterThanOrEqual(0);
  await user.leave();
});
