// Back, Forward, reload and newly opened URLs, and the session that each of them shows.

import assert from "node:assert/strict";

import { api } from "../api.mjs";
import { violations } from "../axe.mjs";
import { Student } from "../lessons.mjs";

const keys = (user) =>
  user.page.evaluate(async () =>
    (await (await window.etcdscopeReady).exec("etcdctl get my/ --prefix --keys-only")).stdout.trim(),
  );
const onTab = (user, name) => user.page.locator(`[data-rest=here] [data-tab=${name}]`).waitFor();
const notices = (user) => user.page.locator(".notice-bar[data-shown=true]:not(.not-etcd)").allInnerTexts();

async function backAndForward(browser, base) {
  const user = await Student.open(browser, base, { query: "&mode=playground" });
  const { page } = user;
  await user.enter("etcdctl put my/own 1", "OK");
  await user.tab("Lessons").click();
  await page.waitForURL(/mode=lessons/);
  await user.start("core-elections");
  await user.finishStep();
  await user.mainButton().click();
  await page.waitForURL(/lesson=core-elections&goto=2/);
  assert.match(await page.title(), /\(2\/4\) · etcdscope$/);
  await user.exec("etcdctl put my/lesson 1");

  await page.goBack();
  await user.byTestId("catalog").waitFor();
  await page.goBack();
  await onTab(user, "playground");
  assert.equal(await keys(user), "my/own");
  await page.reload();
  await onTab(user, "playground");
  await page.evaluate(() => history.go(2));
  await user.atStep(2);
  await page.reload();
  await user.atStep(2);
  assert.equal(await keys(user), "my/lesson");
  assert.deepEqual(await notices(user), []);

  await page.goto(`${base}?lang=en&mode=playground`);
  await onTab(user, "playground");
  assert.equal(await keys(user), "my/own");
  await user.leave();
}

async function links(browser, base) {
  const user = await Student.open(browser, base, {
    query: "&mode=lessons",
    permissions: ["clipboard-read", "clipboard-write"],
  });
  const row = user.byTestId("lesson-leases");
  const [tab] = await Promise.all([user.context.waitForEvent("page"), row.click({ modifiers: ["ControlOrMeta"] })]);
  await tab.locator(".player").waitFor();
  await tab.close();
  assert.ok(
    await user.page.evaluate(() => document.documentElement.scrollHeight <= innerHeight),
    "the whole page scrolls",
  );
  await row.click();
  await user.page.locator(".player").waitFor();
  await user.button("Share").click();
  await user.page.getByRole("textbox", { name: "Link", exact: true }).waitFor();
  await user.chooseExport("Copy a link to this step only");
  const copied = () => user.page.evaluate(() => navigator.clipboard.readText());
  await user.until(async () => (await copied()) === `${base}?mode=learn&lesson=leases`, "the link was not copied");
  const article = await (await user.exportItem("Read as an article")).evaluate((link) => link.href);
  assert.ok((await fetch(article)).ok, article);
  await user.leave();
}

async function backToSharedSession(browser, base) {
  const author = await Student.open(browser, base);
  await author.exec("etcdctl put shared 1");
  const link = await api(author.page).link();
  await author.leave();
  const user = await Student.open(browser, base, { query: new URL(link).hash });
  await user.health("revision", /r2$/);
  await user.exec("etcdctl put my/addition 1");
  await user.openLessons();
  await user.byTestId("lesson-core-elections").click();
  await user.page.waitForURL(/lesson=core-elections&goto=1$/);
  await user.page.goBack();
  await user.byTestId("catalog").waitFor();
  assert.equal(await keys(user), "my/addition");
  await user.leave();
}

async function typingOnFirstScreen(browser, base) {
  const user = await Student.open(browser, base);
  await user.enter("etcdctl put my/own 1", "OK");
  assert.equal(await user.byTestId("learn").getAttribute("data-tab"), "tour");
  await user.page.reload();
  await onTab(user, "tour");
  assert.equal(await keys(user), "my/own");
  await user.byTestId("tour").getByText("stay in the Playground").waitFor();
  await user.skipStage();
  await user.tab("Playground").click();
  await onTab(user, "playground");
  assert.equal(await keys(user), "my/own");
  await user.leave();
}

async function runOverRestoredSession(browser, base) {
  const user = await Student.open(browser, base, { query: "&mode=playground" });
  await user.enter("etcdctl put my/own 1", "OK");
  await user.page.goto(`${base}?lang=en&run=etcdctl+put+my/link+1%0Aetcdctl+put+my/link+2`);
  await user.health("revision", /r3$/, 15_000);
  await user.exec("etcdctl put my/more 1");
  await user.page.reload();
  await user.health("revision", /r4$/);
  assert.equal(await keys(user), "my/link\n\nmy/more");
  await user.page.goBack();
  await onTab(user, "playground");
  assert.equal(await keys(user), "my/own");
  await user.leave();
}

async function runLinkOnSlowDevice(browser, base) {
  const user = await Student.open(browser, base, { query: "&run=etcdctl+put+my/link+1" });
  await user.health("revision", /r2$/);
  await user.exec("etcdctl put my/more 1");
  const reloadsUnchanged = async () => {
    await user.page.reload();
    await user.loaded();
    // `run` waits for the restore, and simulated time passes for any command that is running.
    await api(user.page).run("sleep 1");
    assert.equal((await user.state()).revision, 3);
  };
  // The app has not marked the history entry yet.
  await user.page.evaluate(() => history.replaceState(null, ""));
  await reloadsUnchanged();
  // During startup, each reading of the clock uses up the time that a restore may take.
  await user.page.addInitScript(() => {
    const now = performance.now.bind(performance);
    let skipped = 0;
    performance.now = () => {
      if (document.documentElement?.dataset.boot !== "stands") skipped += 1000;
      return now() + skipped;
    };
  });
  await reloadsUnchanged();
  await user.leave();
}

async function fullStorage(browser, base) {
  const fill = () => {
    for (let size = 2 ** 22; size >= 1; size /= 2) {
      try {
        localStorage.setItem("x", (localStorage.getItem("x") ?? "") + "x".repeat(size));
      } catch {
        // A smaller piece may still fit.
      }
    }
  };
  const user = await Student.open(browser, base, { prepare: (page) => page.addInitScript(fill) });
  await user.exec("etcdctl put my/own 1");
  await user.page.reload();
  await onTab(user, "playground");
  assert.equal(await keys(user), "my/own");
  await user.leave();
}

async function retiredLesson(browser, base) {
  const user = await Student.open(browser, base, { query: "&lesson=reads" });
  await user.page.waitForURL(/lesson=partition/);
  await user.atStep(1);
  await user.page.goto(new URL("lessons/reads.zh.html", base).href, { waitUntil: "commit" });
  await user.page.waitForURL(/lessons\/partition\.zh\.html$/);
  await user.page.goto(`${base}?lang=en&mode=lessons`);
  await user.byTestId("lesson-partition").waitFor();
  assert.equal(await user.byTestId("lesson-reads").count(), 0);
  await user.leave();
}

async function workbenchLessonLandmarks(browser, base) {
  const user = await Student.open(browser, base, { query: "&mode=workbench&lesson=core-elections&goto=2" });
  await user.atStep(2);
  assert.deepEqual(await violations(user.page, undefined, ["region"]), []);
  await user.leave();
}

export const visits = [
  ["navigation: a command typed on the first screen stays in the tour", typingOnFirstScreen],
  ["navigation: a newly opened run link wins over the restored session, once", runOverRestoredSession],
  ["navigation: a run link does not run again after a reload on a slow device", runLinkOnSlowDevice],
  ["navigation: with full web storage, a reload keeps the session and stays in Learn", fullStorage, { full: true }],
  ["navigation: the link and the article of a retired lesson lead to its successor", retiredLesson],
  ["navigation: a lesson in the Workbench has landmarks and matching labels", workbenchLessonLandmarks, { full: true }],
  ["navigation: Back, Forward and reload return to each page's session", backAndForward],
  ["navigation: lessons are links, and have a link and an article", links],
  ["navigation: Back returns to a shared session with the user's commands", backToSharedSession],
];
