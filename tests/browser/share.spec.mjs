// The Share button of the Learn view.

import { Learner } from "./learn.mjs";
import { expect, test } from "./playwright/fixtures.mjs";

const linkField = (user) => user.page.getByRole("textbox", { name: "Link", exact: true });

async function share(user) {
  await user.button("Share").click();
  return linkField(user).inputValue();
}

async function openLink(browser, appUrl, link) {
  const { search, hash } = new URL(link);
  return Learner.open(browser, appUrl, { query: `&${search.slice(1)}${hash}` });
}

const branches = (user) => user.page.evaluate(() => window.etcdscope.branches());

test("share: a link reopens the playground without undone or rewound commands", async ({ browser, appUrl }) => {
  const sender = await Learner.open(browser, appUrl, {
    query: "&mode=playground",
    viewport: { width: 390, height: 664 },
  });
  await sender.enter("put city paris; echo first", /^first$/);
  await sender.enter("put password rewound; echo second", /^second$/);
  for (let marks = 0; marks < 2; marks += 1) await sender.byTestId("scrubber").press("ArrowLeft");
  await sender.button("Continue from here").click();
  await sender.enter("put password undone; echo third", /^third$/);
  await sender.button("Undo").click();
  const link = await share(sender);
  await expect(sender.page).not.toHaveURL(/#/);
  await sender.page.getByRole("checkbox", { name: "Include the other branch" }).check();
  await expect(linkField(sender)).not.toHaveValue(link);
  const wholeLink = await linkField(sender).inputValue();
  await sender.leave();

  const recipient = await openLink(browser, appUrl, link);
  await recipient.printed(/^first$/);
  await expect(recipient.tab("Playground")).toHaveAttribute("aria-current", "page");
  await expect(recipient.page.getByRole("log")).not.toContainText("password");
  expect(await branches(recipient)).not.toContain("fork");
  await recipient.leave();

  const colleague = await openLink(browser, appUrl, wholeLink);
  await colleague.page.getByLabel("Timeline to show").selectOption("Original timeline");
  await colleague.printed(/^second$/);
  await colleague.leave();
});

test("share: a link reopens a lesson with the sender's commands", async ({ browser, appUrl }) => {
  const sender = await Learner.open(browser, appUrl, { query: "&mode=learn&lesson=core-keys" });
  const title = await sender.page.locator("#player-title").innerText();
  await sender.enter("echo mine", /^mine$/);
  const recipient = await openLink(browser, appUrl, await share(sender));
  await sender.leave();
  await recipient.printed(/^mine$/);
  await expect(recipient.page.locator("#player-title")).toHaveText(title);
  await recipient.leave();
});

test("share: the tour is shared as a page", async ({ browser, appUrl }) => {
  const sender = await Learner.open(browser, appUrl, { query: "&mode=learn&stage=3" });
  await sender.atStage(2);
  expect(await share(sender)).toBe(`${appUrl}?lang=en&mode=learn&stage=3`);
  await expect(sender.page.getByRole("dialog", { name: "Share this page" })).toBeVisible();
  await sender.leave();
});

test("share: a link pasted into the sender's tab stays in the playground", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl);
  await user.tab("Playground").click();
  await user.enter("echo shared", /^shared$/);
  const link = await share(user);
  await user.page.keyboard.press("Escape");
  await user.enter("echo later", /^later$/);
  await user.page.goto(link);
  await user.button("Back to my session").waitFor();
  await user.keepDrawing(300);
  await expect(user.tab("Playground")).toHaveAttribute("aria-current", "page");
  await user.leave();
});
