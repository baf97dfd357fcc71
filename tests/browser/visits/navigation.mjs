// Back, Forward, reload and newly opened URLs, and the session that each of them shows.

import assert from "node:assert/strict";

import { Student } from "../lessons.mjs";

const keys = (user) => user.page.evaluate(async () => (await window.etcdscope.exec("etcdctl get my/ --prefix --keys-only")).stdout.trim());
const onTab = (user, name) => user.page.locator(`[data-rest=here] [data-tab=${name}]`).waitFor();
const notices = (user) => user.page.locator(".notice[data-shown=true]").allInnerTexts();

async function backAndForward(browser, base) {
  const user = await Student.open(browser, base, { query: "&mode=playground" });
  const { page } = user;
  await user.enter("etcdctl put my/own 1", "OK");
  await user.tab("Lessons").click();
  await page.waitForURL(/mode=lessons/);
  await user.start("quorum");
  await user.finishStep();
  await user.mainButton().click();
  await page.waitForURL(/lesson=quorum&goto=2/);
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

async function tourBesideOwnSession(browser, base) {
  const user = await Student.open(browser, base, { query: "&mode=playground" });
  await user.enter("etcdctl put my/own 1", "OK");
  await user.tab("Tour").click();
  await user.atStage(0);
  await user.skipStage();
  await user.page.waitForURL(/stage=2/);
  await user.page.reload();
  await user.atStage(1);
  assert.deepEqual(await notices(user), []);
  await user.page.goto(`${base}?lang=en&lesson=quorum`);
  await user.atStep(1);
  await user.tab("Playground").click();
  await onTab(user, "playground");
  assert.equal(await keys(user), "my/own");
  await user.tab("Tour").click();
  await user.atStage(1);
  await user.leave();
}

async function links(browser, base) {
  const user = await Student.open(browser, base, { query: "&mode=lessons", permissions: ["clipboard-read", "clipboard-write"] });
  const row = user.byTestId("lesson-leases");
  const [tab] = await Promise.all([user.context.waitForEvent("page"), row.click({ modifiers: ["ControlOrMeta"] })]);
  await tab.locator(".player").waitFor();
  await tab.close();
  assert.ok(await user.page.evaluate(() => document.documentElement.scrollHeight <= innerHeight), "the whole page scrolls");
  await row.click();
  await user.button("Copy link").click();
  await user.page.locator(".link-status").waitFor();
  assert.equal(await user.page.evaluate(() => navigator.clipboard.readText()), `${base}?mode=learn&lesson=leases`);
  const article = await user.page.getByRole("link", { name: "Read as an article" }).evaluate((link) => link.href);
  assert.ok((await fetch(article)).ok, article);
  await user.leave();
}

async function backToSharedSession(browser, base) {
  const author = await Student.open(browser, base);
  await author.exec("etcdctl put shared 1");
  const link = await author.page.evaluate(() => window.etcdscope.link());
  await author.leave();
  const user = await Student.open(browser, base, { query: new URL(link).hash });
  await user.health("revision", /r2$/);
  await user.exec("etcdctl put my/addition 1");
  await user.byTestId("lesson-quorum").click();
  await user.page.waitForURL(/lesson=quorum&goto=1$/);
  await user.page.goBack();
  await user.byTestId("catalog").waitFor();
  assert.equal(await keys(user), "my/addition");
  await user.leave();
}

export const visits = [
  ["navigation: Back, Forward and reload return to each page's session", backAndForward],
  ["navigation: the tour and the user's own session coexist without a notice", tourBesideOwnSession],
  ["navigation: lessons are links, and have a link and an article", links],
  ["navigation: Back returns to a shared session with the user's commands", backToSharedSession],
];
