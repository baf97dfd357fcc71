// The "Report a problem" dialog.

import { violations } from "./axe.mjs";
import { Learner } from "./learn.mjs";
import { expect, test } from "./playwright/fixtures.mjs";

const OPTIONS = { query: "&mode=playground", permissions: ["clipboard-read", "clipboard-write"] };

async function copyDetails(user) {
  await user.button("Copy the details").click();
  await expect(user.page.getByRole("dialog")).toContainText("Copied.");
  return user.page.evaluate(() => navigator.clipboard.readText());
}

test("report: the details include the session only if the user agrees", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl, OPTIONS);
  const consent = user.page.getByLabel(/^Include a link/);
  const field = user.page.getByRole("textbox", { name: "Details", exact: true });
  await user.enter("put city paris; echo first", /^first$/);
  await user.chooseFromMenu("Report a problem…");
  expect(await copyDetails(user)).toMatch(/^Version: etcdscope \d\S+\nCommit: \w+\nBrowser: Mozilla.*$/);
  expect(await violations(user.page)).toEqual([]);

  await consent.check();
  await expect(field).toHaveValue(/\nLink: http/);
  const { search, hash } = new URL((await copyDetails(user)).split("Link: ")[1]);
  await user.page.keyboard.press("Escape");
  await expect(field).toHaveCount(0);
  await user.page.evaluate(() => (document.documentElement.dataset.repository = "https://example.com/me/app"));
  await user.chooseFromMenu("Report a problem…");
  await expect(consent).not.toBeChecked();
  await expect(field).not.toHaveValue(/Link:/);
  const form = user.page.getByRole("link", { name: "Open the issue form" });
  await expect(form).toHaveAttribute("href", "https://example.com/me/app/issues/new");
  await user.leave();

  const maintainer = await Learner.open(browser, appUrl, { query: `&${search.slice(1)}${hash}` });
  await maintainer.printed(/^first$/);
  await maintainer.leave();
});
