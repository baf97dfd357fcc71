// Settings and files that the app cannot use as written get a notice.

import { expect, test } from "./playwright/fixtures.mjs";

const MIB = 1 << 20;

/** Drops a file on the app: `text`, followed by comment lines of about `padding` bytes. */
function drop(page, name, text, padding = 0) {
  return page.evaluate(
    ([name, text, padding]) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text, `# ${"x".repeat(1021)}\n`.repeat(padding / 1024)], name));
      const event = new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true });
      document.querySelector("[data-testid=terminal]").dispatchEvent(event);
    },
    [name, text, padding],
  );
}

const state = (page) => page.evaluate(async () => (await window.etcdscopeReady).state());

test("notices: an invalid cluster setting is named, and the others apply", async ({ page }) => {
  await page.goto("?world=members=5+relase=3.5&lang=en");
  await expect(page.locator(".notice-bar[data-calm]")).toContainText("relase=3.5 is not a valid cluster setting");
  expect((await state(page)).members).toHaveLength(5);
});

test("notices: a script without a release says what it runs on", async ({ page }) => {
  await page.goto("?mode=workbench&lang=en");
  await state(page);
  await drop(page, "mine.txt", "etcdscope 6\n5s $ etcdctl put a 1\nend 6s\n");
  await expect(page.locator(".notice-bar[data-calm]")).toContainText("This script names no release");
});

test("notices: a script may be larger than other text files, which get their limit", async ({ page }) => {
  await page.goto("?mode=workbench&lang=en");
  await state(page);
  await drop(page, "long.txt", "etcdscope 6 release=3.7\n5s $ etcdctl put a 1\nend 6s\n", 17 * MIB);
  await expect.poll(async () => (await state(page)).revision, { timeout: 60_000 }).toBe(2);
  await drop(page, "long.story", "title Long\n", 17 * MIB);
  await expect(page.getByText("The limit for its kind is 16 MiB")).toBeVisible();
});

test("notices: the snapshot viewer refuses more than 20,000 files", async ({ page }) => {
  await page.goto("?mode=workbench&lang=en");
  await state(page);
  await page.evaluate(() => window.etcdscopeView(Array.from({ length: 20_001 }, (_, n) => new File([], `${n}.db`))));
  await expect(page.locator("dialog.viewer")).toContainText("The limit is 20,000 files");
});
