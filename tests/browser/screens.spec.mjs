// Moving between screens, and what each of them keeps over a reload.

import { api } from "./api.mjs";
import { Learner } from "./learn.mjs";
import { expect, test } from "./playwright/fixtures.mjs";
import { Puzzler, solutionOf } from "./puzzles.mjs";
import { Visitor } from "./visitor.mjs";

test("screens: Continue opens the lesson after a visit to the puzzles", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl, { query: "&lesson=core-locks" });
  const title = await user.page.locator("#player-title").innerText();
  for (const tab of ["Puzzles", "Playground", "Lessons"]) {
    await user.tab(tab).click();
    await expect(user.tab(tab)).toHaveAttribute("aria-current", "page");
  }
  await user.byTestId("continue").click();
  await expect(user.page.locator("#player-title")).toHaveText(title);
  await expect(user.page).toHaveURL(/lesson=core-locks/);
  await user.leave();
});

test("screens: the tour's URL changes before its screen", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl, { query: "&mode=learn&stage=3", reducedMotion: "reduce" });
  await user.atStage(2);
  const searchAtRender = await user.page.evaluate(
    () =>
      new Promise((resolve) => {
        // With a clock that jumps, Yew yields to the browser between a render and its effects.
        const { now } = Date;
        let offset = 0;
        Date.now = () => now() + (offset += 17);
        const observer = new MutationObserver(() => resolve(location.search));
        observer.observe(document.querySelector(".tour"), { attributeFilter: ["data-stage"] });
        document.getElementById("tour-button").click();
      }),
  );
  expect(searchAtRender).toMatch(/stage=4$/);
  await user.leave();
});

test("screens: pressing Run twice runs the command once", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl, { query: "&lesson=core-keys" });
  const button = user.byTestId("player-button");
  await expect(button).toHaveText("Run");
  await button.evaluate((element) => [element, element].forEach((same) => same.click()));
  await user.printed("OK");
  await expect(button).toHaveAttribute("data-playing", "false");
  expect((await api(user.page).state()).revision).toBe(2);
  await user.leave();
});

test("screens: a reload keeps a puzzle's patches and trial, and the map leads to its board", async ({
  browser,
  appUrl,
}) => {
  const user = await Puzzler.open(browser, appUrl, "last-ticket");
  await user.play(...solutionOf("last-ticket"));
  await user.button("Choose the fix").click();
  await user.page.reload();
  await expect(user.byTestId("puzzle")).toHaveAttribute("data-board", "patches");
  await user.page.getByRole("group", { name: "create revision" }).getByRole("button").click();
  await user.page.reload();
  await user.message("Your attack still works");
  await user.page.getByRole("link", { name: "All puzzles" }).click();
  await user.page.getByRole("link", { name: "The last ticket" }).click();
  await expect(user.button("Choose the fix")).toBeVisible();
  await user.leave();
});

test("screens: after a reload, the rest of a paste is offered with this cluster's lease", async ({
  browser,
  appUrl,
}) => {
  const user = await Visitor.open(browser, appUrl, { mode: "workbench" });
  const lease = "32695410dcc0ca06";
  await user.paste(
    `$ etcdctl lease grant 9000\nlease ${lease} granted with TTL(9000s)\n$ read answer\n$ etcdctl put k v --lease=${lease}`,
  );
  await user.page.locator("#run-lines").click();
  await expect.poll(() => user.commands()).toBe(2);
  await user.page.reload();
  await expect(user.page.locator(".paste ol")).toContainText("etcdctl put k v --lease=");
  await expect(user.page.locator(".paste ol")).not.toContainText(lease);
  await user.page.locator("#run-lines").click();
  await user.type("yes");
  await user.health("revision", /2$/);
  await user.page.reload();
  await user.health("revision", /2$/);
  await expect(user.page.locator(".paste")).toHaveCount(0);
  await user.leave();
});

test("storage: progress that cannot be saved is reported, and lasts until the reload", async ({ browser, appUrl }) => {
  const prepare = (page) =>
    page.addInitScript(() => {
      const { setItem } = Storage.prototype;
      Storage.prototype.setItem = function (key, value) {
        if (key === "etcdscope.lessons") throw new DOMException("full", "QuotaExceededError");
        setItem.call(this, key, value);
      };
    });
  const user = await Learner.open(browser, appUrl, { query: "&lesson=core-keys", prepare });
  await user.enter("etcdctl put shop/tea 4", "OK");
  await user.enter("etcdctl get shop/tea", "shop/tea");
  await expect(user.byTestId("kept")).toContainText("storage is full or blocked");
  await user.tab("Playground").click();
  await user.tab("Lessons").click();
  await expect(user.byTestId("lesson-core-keys").locator(".goal__mark--begun")).toBeVisible();
  await user.leave();
});

test("screens: a search is still there after a look at an error that it found", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl, { query: "&mode=lessons" });
  await user.byTestId("seek").fill("etcdserver: no leader");
  await user.byTestId("found").locator("button:has(code[lang=en])").first().click();
  await user.button("All lessons").click();
  await expect(user.byTestId("seek")).toHaveValue("etcdserver: no leader");
  await user.leave();
});

test("screens: My work stays under the Playground tab that it was opened from", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl, { query: "&mode=playground" });
  await user.enter("put a 1", "OK");
  await user.chooseFromMenu("My work");
  await user.byTestId("my-work").waitFor();
  await expect(user.tab("Playground")).toHaveAttribute("aria-current", "page");
  await user.page.goto(`${appUrl}?lang=en`);
  await user.printed("OK");
  await user.leave();
});

test("screens: the presentation's menu survives a reload", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl);
  await user.chooseFromMenu("Present");
  await expect(user.page).toHaveURL(/mode=lessons/);
  await user.page.reload();
  await expect(user.page.locator(".presentation-menu")).toBeVisible();
  await user.leave();
});

test("screens: returning to the tour never draws its first stage", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl, { query: "&mode=learn&stage=3", reducedMotion: "reduce" });
  await user.atStage(2);
  await user.tab("Playground").click();
  await user.byTestId("scrubber").waitFor();
  const firstStage = await user.tab("Tour").evaluate(
    (link) =>
      new Promise((resolve) => {
        const { now } = Date;
        let offset = 0;
        // As above, this makes Yew yield between a render and its effects.
        Date.now = () => now() + (offset += 17);
        new MutationObserver(() => {
          const stage = document.querySelector(".tour")?.dataset.stage;
          if (stage) resolve(stage);
        }).observe(document.body, { childList: true, subtree: true });
        link.click();
      }),
  );
  expect(firstStage).toBe("2");
  await user.leave();
});
