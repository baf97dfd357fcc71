// The notices below the header: about settings and files that the app cannot use as written, and about sessions.

import { api } from "./api.mjs";
import { Learner } from "./learn.mjs";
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

const shownNotices = (user) => user.page.locator(".notice-bar[data-shown=true]");

for (const mode of ["playground", "workbench"]) {
  test(`notices: a reload restores the ${mode} without a message`, async ({ browser, appUrl }) => {
    const user = await Learner.open(browser, appUrl, { query: `&mode=${mode}`, reducedMotion: "reduce" });
    await user.enter("etcdctl put a 1", "OK");
    await user.page.reload();
    await user.loaded();
    await user.printed("OK");
    await expect(user.page.getByText(/restored/)).toHaveCount(0, { timeout: 1_000 });
    await expect(shownNotices(user)).toHaveCount(0);
    await user.leave();
  });
}

/** Opens a link to a playground with one key, as a user who has a session of their own. */
async function openSharedPlayground(browser, appUrl) {
  const author = await Learner.open(browser, appUrl, { query: "&mode=playground" });
  await author.exec("etcdctl put shared 1");
  const link = await api(author.page).link();
  await author.leave();
  const user = await Learner.open(browser, appUrl, { query: "&mode=playground" });
  await user.exec("echo mine");
  await user.page.goto(`${user.page.url()}${new URL(link).hash}`);
  await expect(shownNotices(user)).toContainText("Shared session");
  return [user, link];
}

test("notices: a shared session's notice stays hidden until a link is opened", async ({ browser, appUrl }) => {
  const [user, link] = await openSharedPlayground(browser, appUrl);
  await user.button("Hide").click();
  // The first reload opens the link again, and the second restores the changed session.
  for (const revision of [2, 3]) {
    await user.page.reload();
    await user.health("revision", new RegExp(`r${revision}$`));
    await expect(shownNotices(user)).toHaveCount(0, { timeout: 5_000 });
    await user.exec("etcdctl put mine 1");
  }
  await user.chooseFromMenu("Back to my session");
  await user.health("revision", /r1$/);
  await api(user.page).open(link);
  await expect(shownNotices(user)).toContainText("Shared session");
  await user.leave();
});
