// The buttons that copy. WebKit accepts a write only during the click, and links are compressed after it.

import assert from "node:assert/strict";

const EARLIER_TEXT = "copied earlier";

/** Presses keys in a temporary text field with its text selected, and returns what the field then contains. */
async function pressInField(page, keys, text) {
  await page.run((value) => {
    const field = Object.assign(document.createElement("textarea"), { id: "scratch", value });
    (document.querySelector(":popover-open") ?? document.body).append(field);
    field.focus();
    field.select();
    window.hasUsedClipboard = false;
    field.oncopy = field.oninput = () => (window.hasUsedClipboard = true);
  }, text);
  await page.press(keys);
  await page.until(() => window.hasUsedClipboard);
  return page.run(() => {
    const field = document.getElementById("scratch");
    field.remove();
    return field.value;
  });
}

const statuses = () =>
  [...document.querySelectorAll(":popover-open [role=status]")].map((it) => it.textContent).join("");

/** Clicks a button, waits until the dialog shows `status`, and returns what the user can then paste. */
async function copyWith(page, selector, name, status) {
  await pressInField(page, "Control+c", EARLIER_TEXT);
  await page.click(selector, name);
  const shown = await page.until(statuses);
  assert.match(shown, status);
  return pressInField(page, "Control+v", "");
}

async function open(page, url) {
  await page.go(url);
  await page.until(() => document.documentElement?.dataset.rest === "here");
}

async function openShareDialog(page) {
  await page.click("button", "Share");
  await page.until(() => Boolean(document.getElementById("share-link")));
}

async function share(page, base) {
  await open(page, `${base}?mode=workbench&lang=en`);
  await page.run(async () => (await window.etcdscopeReady).exec("etcdctl put 你好 world"));
  await openShareDialog(page);
  const copied = await copyWith(page, "#share button", "Copy link", /^Link copied/);
  assert.match(copied, /#v1,/);
  assert.equal(copied, await page.run(() => document.getElementById("share-link").value));

  await page.click("#share button", "Export");
  assert.match(await copyWith(page, "#share button", "Copy as script", /^Script copied/), /put 你好 world/);
}

async function homework(page, base) {
  await open(page, `${base}?mode=learn&homework=core-keys.1.4&lang=en`);
  await page.click("[data-testid=homework] input");
  await page.type("Ann");
  await page.click("[data-act=hand-in]");
  assert.match(await copyWith(page, "#hand-in button", "Copy link", /^Link copied/), /^http:.*#.*v1,/);
}

/** A site without HTTPS has no `navigator.clipboard`. */
async function withoutClipboardApi(page, base) {
  await open(page, `${base}?mode=workbench&lang=en`);
  await page.run(async () => {
    await (await window.etcdscopeReady).exec("etcdctl put a 1");
    Object.defineProperty(navigator, "clipboard", { value: undefined });
  });
  await openShareDialog(page);
  await page.click("#share button", "Export");
  assert.match(await copyWith(page, "#share button", "Copy as script", /^Script copied/), /put a 1/);
}

async function linkTooLong(page, base) {
  await open(page, `${base}?mode=workbench&lang=en`);
  await page.run(async () =>
    (await window.etcdscopeReady).exec(`etcdctl put a ${crypto.getRandomValues(new Uint32Array(4000)).join("")}`),
  );
  await pressInField(page, "Control+c", EARLIER_TEXT);
  await page.click("button", "Share");
  await page.until(() => /too long/.test(document.getElementById("share").textContent));
  assert.equal(await pressInField(page, "Control+v", ""), EARLIER_TEXT);
}

export const clipboardVisits = [
  ["clipboard: Copy link and Copy as script copy", share],
  ["clipboard: the homework link is copied", homework],
  ["clipboard: a script is copied without the Clipboard API", withoutClipboardApi],
  ["clipboard: a link that is too long leaves it unchanged", linkTooLong],
];
