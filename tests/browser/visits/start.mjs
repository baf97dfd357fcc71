// How the page starts, and what it says where it can't: in both languages, with the cause.

import assert from "node:assert/strict";

import { apiReady } from "../api.mjs";
import { watchedPage } from "../browser.mjs";
import { allowError, expectError } from "../page-errors.mjs";
import { Visitor } from "../visitor.mjs";

/** Opens the page with a hand in its requests; the sentence it then shows, whole. */
async function told(browser, base, hinder, { scripts = true } = {}) {
  const { page, context } = await watchedPage(browser, base, { mode: "workbench" });
  await hinder(page);
  await page.goto(base, { waitUntil: scripts ? "commit" : "load" });
  const box = page.locator(scripts ? ".boot[role=alert]" : ".boot-stuck");
  await box.getByText(/./).first().waitFor();
  const text = await box.innerText();
  if (scripts) assert.equal(await page.locator(".learn, .boot-wait").count(), 0, "it looks as if there were a cluster");
  await context.close();
  return text;
}

const answers = (pattern, answer) => (page) => page.route(pattern, (route) => route.fulfill(answer));
const breaks = (pattern) => (page) => page.route(pattern, (route) => route.abort("connectionreset"));

async function causes(browser, base) {
  expectError(/_bg\.wasm|\.xz|\/(etcdscope|boot)[\w-]*\.js|style[\w-]*\.css/);
  const none = { status: 404, contentType: "text/html", body: "<h1>Not here</h1>" };
  for (const [what, hinder, says] of [
    ["no program", answers("**/*_bg.wasm", none), /missing on the server[^]*_bg\.wasm: 404/],
    ["no glue", answers("**/etcdscope*.js", none), /missing on the server[^]*\.js: 404/],
    ["no style", answers("**/style*.css", none), /missing on the server[^]*\.css: 404/],
    ["another page", answers("**/*_bg.wasm", { ...none, status: 200 }), /missing on the server/],
    ["network gone", breaks("**/*_bg.wasm"), /connection was lost/],
    ["network gone before", breaks("**/etcdscope*.js"), /connection was lost/],
    ["text instead of the module", answers("**/*_bg.wasm", { contentType: "application/wasm", body: "version 1" }), /missing on the server/],
    ["half a program", answers("**/*_bg.wasm", { contentType: "application/wasm", body: "\0asm" }), /browser is not supported/],
  ]) {
    const text = await told(browser, base, (page) => Promise.all([answers("**/*.xz", none)(page), hinder(page)]));
    assert.match(text, says, `${what}: ${text}`);
  }
  const old = (page) => page.addInitScript(() => delete HTMLElement.prototype.popover);
  assert.match(await told(browser, base, old), /requires Chrome or Edge 114/);
  const stuck = await told(browser, base, breaks("**/boot*.js"), { scripts: false });
  assert.match(stuck, /Couldn't load etcdscope[^]*无法加载 etcdscope/);
}

/** A network that drops just after the start ends a command that needs it, and never the page. */
async function dropped(browser, base) {
  const watched = await watchedPage(browser, base, { mode: "workbench" });
  const { page } = watched;
  const visitor = new Visitor(watched, "en", base);
  await page.goto(`${base}?lang=en`);
  await page.locator("[data-rest=here]").waitFor();
  expectError(/gorun\.js/);
  allowError(/errors\.txt/);
  await page.route("**/*", (route) => route.abort("connectionreset"));
  await visitor.settled();
  const { out } = await visitor.type("etcdctl lease grant 30");
  assert.match(out.join(), /granted with TTL\(30s\)/);
  await visitor.exec("cat > a.go <<'EOF'\npackage main\nfunc main() { println() }\nEOF");
  assert.match((await visitor.type("go run a.go")).err.join(), /couldn't load the Go compiler/);
  await visitor.types("etcdctl put k v", "OK");
  assert.equal(await page.getByRole("alert").count(), 0);
  await watched.context.close();
}

/** A panic's own words stand there, and the page doesn't just stand still. */
async function stopped(browser, base) {
  const { page, context } = await watchedPage(browser, base, { mode: "workbench" });
  await page.goto(`${base}?lang=en`);
  await apiReady(page);
  expectError(/^page error: unreachable/);
  await page.evaluate(() => {
    globalThis.etcdscopeStopped = "panicked at src/x.rs: what went wrong";
    const wasm = Uint8Array.of(0, 97, 115, 109, 1, 0, 0, 0, 1, 4, 1, 96, 0, 0, 3, 2, 1, 0, 7, 5, 1, 1, 116, 0, 0, 10, 5, 1, 3, 0, 0, 11);
    setTimeout(() => new WebAssembly.Instance(new WebAssembly.Module(wasm)).exports.t());
  });
  const box = page.getByRole("alert");
  await box.waitFor();
  assert.match(await box.innerText(), /crashed because of an internal error[^]*what went wrong/);
  await context.close();
}

export const visits = [
  ["start: each cause has its sentence", causes, { published: true }],
  ["start: a network that drops later ends no page", dropped, { full: true }],
  ["start: a program that stopped says why", stopped, { full: true }],
];
