// The store picture's rows for watches.

import { api } from "./api.mjs";
import { Learner } from "./learn.mjs";
import { expect, test } from "./playwright/fixtures.mjs";

test("store: a watch that starts and is canceled between two frames is drawn", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl, { query: "&mode=playground", reducedMotion: "reduce" });
  for (const line of ["put k one", "put k two", "put k three", "compaction 4"]) await user.exec(line);
  await user.button("Pause").click();
  await api(user.page).advance(1000);
  await expect(user.page.locator(".store-hatching")).toBeAttached();
  await user.page.evaluate(async () => {
    const app = await window.etcdscopeReady;
    await Promise.all([app.exec("watch k --rev=3"), app.advance(1000)]);
  });
  await expect(user.page.locator(".store-watch-status")).toHaveText("canceled");
  await user.leave();
});
