// The Share button of the Learn view.

import { readFile } from "node:fs/promises";
import { inflateRawSync } from "node:zlib";
import { api } from "./api.mjs";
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

const unpack = (link) => String(inflateRawSync(Buffer.from(link.split("v1,")[1], "base64url")));
const clipboard = (user) => user.page.evaluate(() => navigator.clipboard.readText());
const permissions = ["clipboard-read", "clipboard-write"];

const branches = (user) => api(user.page).branches();

test("share: a link reopens the playground without undone or rewound commands", async ({ browser, appUrl }) => {
  const sender = await Learner.open(browser, appUrl, {
    query: "&mode=playground",
    viewport: { width: 390, height: 664 },
  });
  await sender.enter("put city paris; echo first", /^first$/);
  await sender.enter("put password rewound; echo second", /^second$/);
  for (let marks = 0; marks < 2; marks += 1) await sender.byTestId("scrubber").press("ArrowLeft");
  await sender.prompt().fill("put password undone; echo third");
  await sender.prompt().press("Enter");
  await sender.button("Continue from here").click();
  await sender.printed(/^third$/);
  await sender.button("Undo").click();
  const link = await share(sender);
  await expect(sender.page).not.toHaveURL(/#/);
  expect(unpack(await api(sender.page).link())).not.toContain("rewound");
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

test("share: the dialog lists files, replaces a hidden password and copies on a click", async ({ browser, appUrl }) => {
  const sender = await Learner.open(browser, appUrl, { query: "&mode=playground", permissions });
  const { page } = sender;
  await api(page).open("etcdscope 9 release=3.7\n5s file notes.txt draft\nend 6s\n");
  await sender.button("Play").click();
  await sender.enter("etcdctl user add root", /Password of root/);
  await sender.enter("hunter2", /again for confirmation/);
  await sender.enter("hunter2", /User root created/);
  expect(await page.evaluate(() => localStorage.getItem("etcdscope.history"))).not.toContain("hunter2");
  await sender.enter("etcdctl user grant-role root root; etcdctl auth enable", /Authentication Enabled/);
  await sender.enter("etcdctl --user root:hunter2 put a 1", /^OK$/);
  await page.evaluate(() => navigator.clipboard.writeText("earlier"));
  const link = await share(sender);
  await expect(page.getByRole("list", { name: "What is shared" })).toHaveText(/notes\.txt.*password-1/);
  expect(await clipboard(sender)).toBe("earlier");
  await sender.button("Copy link").click();
  await expect.poll(() => clipboard(sender)).toBe(link);
  expect(unpack(link)).not.toContain("hunter2");
  await sender.chooseExport("Copy the console");
  await expect.poll(() => clipboard(sender)).toContain("put a 1\nOK");
  expect(await clipboard(sender)).not.toContain("hunter2");
  for (const name of ["Save script", "Shell script", "Go program"]) {
    const download = page.waitForEvent("download");
    await sender.chooseExport(name);
    const text = await readFile(await (await download).path(), "utf8");
    expect([text.includes("password-1"), text.includes("hunter2")], name).toEqual([true, false]);
  }
  await sender.leave();

  const recipient = await openLink(browser, appUrl, `${link}）。`);
  await recipient.printed(/^OK$/);
  await expect(recipient.notice()).toBeHidden();
  await recipient.leave();
});

test("share: an old lecture link leaves the query, and a slide's link has no notes", async ({ browser, appUrl }) => {
  const lecture = "4_text.2.Week+1~nAsk+Ann_text.2.Leases_end";
  const teacher = await Learner.open(browser, appUrl, { query: `&part=2&lecture=${lecture}` });
  await expect(teacher.byTestId("slide")).toContainText("Leases");
  expect(teacher.page.url()).not.toMatch(/Week|Ann/);
  const link = await share(teacher);
  expect(`${link.split("#")[0]} ${unpack(link)}`).not.toContain("Ann");
  await teacher.page.goto(link);
  await teacher.button("Exit presentation").click();
  await expect(teacher.byTestId("lecture-notes")).toContainText("Ask Ann");
  expect(teacher.page.url()).not.toMatch(/Week|Ann/);
  await teacher.leave();

  const student = await openLink(browser, appUrl, `${link}).`);
  await expect(student.byTestId("slide")).toContainText("Leases");
  await student.leave();
});
