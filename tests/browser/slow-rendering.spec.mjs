// On a slow device, Yew yields to the browser between rendering and running effects. Input must still arrive
// in the right place. These tests make Yew yield at every opportunity.

import { expect, test } from "./playwright/fixtures.mjs";
import { Visitor } from "./visitor.mjs";

/** Yew yields when `Date.now` has advanced by 16 ms, and continues in a timer without a delay. */
const prepare = (page) =>
  page.addInitScript(() => {
    const [{ now }, { setTimeout }] = [Date, window];
    let offset = 0;
    Date.now = () => now() + (offset += 17);
    window.setTimeout = (run, ms, ...args) => setTimeout(run, ms || 40, ...args);
  });

test("slow rendering: New shell moves the focus to its prompt", async ({ browser, appUrl }) => {
  const user = await Visitor.open(browser, appUrl, { mode: "workbench", prepare });
  await user.type("etcdctl watch a");
  expect(await user.newShell()).toBe("shell 2");
  await user.page.keyboard.type("etcdctl put a 1\n");
  await user.health("revision", /2$/);
  await user.leave();
});

test("slow rendering: a paste that directly follows another gets the focus", async ({ browser, appUrl }) => {
  const user = await Visitor.open(browser, appUrl, { mode: "workbench", prepare });
  await user.paste("etcdctl put a 1\netcdctl put b 2");
  await expect(user.page.locator("#run-lines")).toBeFocused();
  await user.page.evaluate(() => {
    document.getElementById("run-lines").click();
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", "etcdctl put c 3\netcdctl put d 4");
    const field = document.getElementById("command");
    field.focus();
    field.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  });
  await expect(user.page.locator("#run-lines")).toBeFocused();
  await user.page.keyboard.press("Enter");
  await user.health("revision", /5$/);
  await user.leave();
});

test("slow rendering: Enter on a glossary term focuses its lesson link", async ({ browser, appUrl }) => {
  const user = await Visitor.open(browser, appUrl, { mode: "workbench", prepare });
  await expect(user.page.locator("html")).toHaveAttribute("data-terms", "explained");
  await user.exec("etcdctl put a 1");
  await user.health("revision", /2$/);
  await expect(user.prompt()).toBeFocused();
  const link = user.page.locator("#explanation").getByRole("link");
  await user.showTab("time");
  await user.page.locator(".timeline [data-explains=term]").focus();
  await expect(link).toBeVisible();
  // Enter arrives after the popover is removed, and before the effects of that render run.
  await user.page.locator("#explanation").evaluate((popover) => {
    new MutationObserver((_, observer) => {
      if (popover.isConnected) return;
      observer.disconnect();
      document.activeElement.dispatchEvent(new KeyboardEvent("keydown", { key: "Enter", bubbles: true }));
    }).observe(popover.parentNode, { childList: true });
  });
  await user.page.keyboard.press("Escape");
  await expect(link).toBeFocused();
  await user.leave();
});

test("slow rendering: Home in the log focuses only the first entry", async ({ browser, appUrl }) => {
  const user = await Visitor.open(browser, appUrl, { mode: "workbench", prepare });
  await user.exec("etcdctl put a 1");
  await user.showTab("log");
  await user.page.locator(".log").getByTestId("entry-infra3-9").focus();
  const focused = await user.page.evaluateHandle(() => {
    const ids = new Set();
    const record = () => ids.add(document.activeElement.dataset.testid);
    record();
    document.addEventListener("focusin", record);
    new MutationObserver(record).observe(document.activeElement, { attributeFilter: ["data-testid"] });
    return ids;
  });
  await user.page.keyboard.press("Home");
  await expect(user.byTestId("entry-infra3-1")).toBeFocused();
  expect(await focused.evaluate((ids) => [...ids])).toEqual(["entry-infra3-9", "entry-infra3-1"]);
  await user.leave();
});
