// The Go editor and debugger in the playground, and `vi`.

import { pathToFileURL } from "node:url";

import { violations } from "./axe.mjs";
import { distPath } from "./build.mjs";
import { codeEditor } from "./editor.mjs";
import { Learner } from "./learn.mjs";
import { expectError } from "./page-errors.mjs";
import { expect, test } from "./playwright/fixtures.mjs";

const LAPTOP = { viewport: { width: 1366, height: 650 } };
const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };
const SCENE = "&mode=playground&scene=go-tutorial";

const open = (browser, appUrl, query, options = LAPTOP) =>
  Learner.open(browser, appUrl, { query, reducedMotion: "reduce", ...options });
const lineWith = (page, text) => page.locator(".cm-line", { hasText: text });

test("editor: the tutorial's program pauses at a breakpoint, and explains its calls", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl, SCENE);
  const { page } = user;
  await lineWith(page, "cli.Put(").click();
  await page.keyboard.press("F9");
  await page.keyboard.press("Control+Enter");
  await user.printed("21 two");
  await expect(page.locator(".code-line[data-at=now]")).toContainText("cli.Put(");
  await expect(page.getByRole("group", { name: "Variables" })).toContainText(/lease = .*ID:\d+ TTL:5/);
  expect(await violations(page)).toEqual([]);

  await user.button("Continue").click();
  await user.printed("DELETE hello");
  await lineWith(page, "cli.Put(").getByText("created revision 22").click();
  await expect(user.byTestId("beneath")).toContainText("etcdserverpb.KV/Put");
  await lineWith(page, "cli.Put(").getByText("Why?").click();
  await expect(user.byTestId("explanation")).toContainText("revision 22");
  await user.leave();
});

test("editor: twenty lines, the output and both pictures fit on a laptop", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl, SCENE);
  await user.button("Run").click();
  await user.printed("21 two");
  const lines = await user.page
    .locator(".cm-scroller")
    .evaluate((scroller) => scroller.clientHeight / parseFloat(getComputedStyle(scroller).lineHeight));
  expect(lines).toBeGreaterThanOrEqual(20);
  for (const panel of [".code", ".terminal", ".store", ".learn-cluster"])
    await expect(user.page.locator(panel)).toBeInViewport({ ratio: 1 });
  await user.leave();
});

test("editor: errors and completions come from the compiler, and keys trigger no shortcut", async ({
  browser,
  appUrl,
}) => {
  const user = await open(browser, appUrl, SCENE);
  const [{ page }, code] = [user, codeEditor(user.page, "Source code")];
  await code.fill('package main\n\nimport "time"\n\nfunc main() {\n\tcli := time.Now()\n\tprintln(cli.Nope)\n}\n');
  await page.locator(".program-errors").getByText("cli.Nope undefined").click();
  await page.keyboard.type("Unix");
  await expect(page.getByRole("option", { name: "UnixNano() int64" })).toBeVisible();
  await page.keyboard.type(" ?/ ");
  expect(await code.inputValue()).toContain("println(cli.Unix ?/ Nope)");
  await expect(page.getByRole("dialog")).toHaveCount(0);
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.type("(");
  expect(await code.inputValue()).toMatch(/^\(package main[^]*\)$/);
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.type("// new");
  expect(await code.inputValue()).toBe("// new");
  await user.leave();
});

test("editor: an input method composes Chinese", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl, SCENE);
  const [code, session] = [codeEditor(user.page, "Source code"), await user.page.context().newCDPSession(user.page)];
  await code.fill("// ");
  for (const text of ["n", "ni", "ni h", "ni hao"])
    await session.send("Input.imeSetComposition", { text, selectionStart: text.length, selectionEnd: text.length });
  await session.send("Input.insertText", { text: "你好" });
  await expect.poll(code.inputValue).toBe("// 你好");
  await user.page.reload();
  await expect.poll(code.inputValue).toBe("// 你好");
  await user.leave();
});

test("editor: a phone shows the output after Run, and returns to the same line", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl, SCENE, PHONE);
  const line = lineWith(user.page, "cli.Put(");
  await line.scrollIntoViewIfNeeded();
  await user.button("Run").tap();
  await expect(user.page.locator(".row", { hasText: "21 two" })).toBeVisible();
  await expect(line).toBeHidden();
  await user.goButton().tap();
  await expect(line).toBeInViewport();
  await user.leave();
});

test("editor: it is downloaded on demand, and a failed download can be retried", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl, "&mode=playground");
  const { page } = user;
  await user.enter("put a 1", "OK");
  expect(user.requests.filter((url) => url.includes("/editor"))).toEqual([]);
  expectError(/editor\.js/);
  await page.route(/\/editor[^/]*\.js/, (route) => route.abort(), { times: 1 });
  await user.paste('package main\n\nfunc main() { println("mine") }\n');
  await expect(page.locator(".code__failure")).toContainText("Couldn’t load the editor");
  await expect(page.locator(".code-listing")).toContainText('println("mine")');
  await user.button("Try again").click();
  await expect.poll(codeEditor(page, "Source code").inputValue).toContain('println("mine")');
});

test("editor: vi has ordinary Vim habits", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl, "&mode=playground");
  const { keyboard } = user.page;
  await user.exec("printf 'name: old value\\ndir=/var/lib/etcd,x\\nport 2379 2379\\n' > a.yaml");
  await user.prompt().fill("vi a.yaml");
  await keyboard.press("Enter");
  await expect(codeEditor(user.page, /a\.yaml$/)).toBeFocused();
  await keyboard.type("flciwnew");
  await keyboard.press("Escape");
  await keyboard.type("Goextra line");
  await keyboard.press("Escape");
  await keyboard.type("u2G0f/dt,:set nu\n");
  await expect(user.page.locator(".cm-lineNumbers")).toBeVisible();
  await keyboard.type(":%s/23\\(79\\)/4\\1/g\n:%s#dir=#&/a/b#\n:%s/PORT/x/\n:q\n");
  await expect(user.page.getByText("E37")).toBeVisible();
  await keyboard.type(":w\ndd:w copy.yaml\n");
  await expect(user.page.getByText("Not supported in this editor: copy.yaml")).toBeVisible();
  await keyboard.type(":e!\nggOPORT");
  await keyboard.press("Escape");
  await keyboard.type("G/port\nx:g/^ort\\|^port/s/ /=/\n:wq\n");
  await expect(user.prompt()).toBeFocused();
  expect((await user.exec("cat a.yaml")).stdout).toBe("PORT\nname: new value\ndir=/a/b,x\nort=479 479\n");
  await user.leave();
});

test("editor: it works in the single-file app, from a disk", async ({ page }) => {
  await page.goto(`${pathToFileURL(distPath("etcdscope.html"))}?lang=en${SCENE}`);
  await codeEditor(page, "Source code").fill('package main\n\nfunc main() { println(6 * 7, "offline") }\n');
  await page.keyboard.press("Control+Enter");
  await expect(page.locator(".row", { hasText: "42 offline" })).toBeVisible();
});

test("editor: its edge can be dragged, and an explanation leaves the code in view", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl, SCENE);
  const { page } = user;
  const width = async () => (await user.byTestId("program").boundingBox()).width;
  const [before, edge] = [await width(), await page.locator("[data-seam=editor]").boundingBox()];
  await page.mouse.move(edge.x + 2, edge.y + 200);
  await page.mouse.down();
  await page.mouse.move(edge.x + 122, edge.y + 200, { steps: 4 });
  await page.mouse.up();
  await expect.poll(width).toBeGreaterThan(before + 100);
  await user.button("Run").click();
  await lineWith(page, "cli.Get(").getByText("Why?").click();
  await expect(page.locator(".why")).toBeVisible();
  await expect(lineWith(page, "cli.Get(")).toBeVisible();
  await user.leave();
});

test("editor: the first tap puts the caret where the finger is", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl, SCENE, PHONE);
  const number = await lineWith(user.page, "[]int64{").getByText("21", { exact: true }).boundingBox();
  await user.page.touchscreen.tap(number.x + number.width - 1, number.y + number.height / 2);
  await user.page.keyboard.type("9");
  await expect(lineWith(user.page, "[]int64{")).toContainText("{20, 219}");
  await user.leave();
});
