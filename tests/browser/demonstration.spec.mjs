// A session as a demonstration: its captions, its link, its player and its saved page.

import { readFileSync } from "node:fs";

import { Learner } from "./learn.mjs";
import { expect, test } from "./playwright/fixtures.mjs";

const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };
const QUESTION = "The leader dies. When does <b>job</b> vanish?";

async function type(user, line) {
  await user.prompt().fill(line);
  await user.page.keyboard.press("Enter");
}

/** Types a demonstration of six steps, and opens the Share dialog. */
async function record(browser, appUrl) {
  const teacher = await Learner.open(browser, appUrl, { query: "&mode=playground", reducedMotion: "reduce" });
  await teacher.pause();
  await type(teacher, "# A key with a lease");
  await teacher.exec("etcdctl lease grant 20");
  await teacher.exec("etcdctl put job a --lease=$LEASE");
  await teacher.advance(15_000);
  await type(teacher, `# ${QUESTION}`);
  await teacher.exec("sim kill infra1");
  await teacher.advance(30_000);
  await type(teacher, "# The countdown restarted");
  await teacher.share();
  return [teacher, await teacher.page.getByRole("textbox", { name: "Link", exact: true }).inputValue()];
}

test(
  "demonstration: a link plays on a phone with one tap a step, and survives a reload",
  { tag: "@replay" },
  async ({ browser, appUrl }) => {
    const [teacher, link] = await record(browser, appUrl);
    await expect(teacher.button("From the start")).toHaveAttribute("aria-pressed", "true");
    await teacher.leave();
    const student = await Learner.open(browser, appUrl, { query: "&mode=playground", ...PHONE });
    const { page } = student;
    await page.goto(link);
    const [player, log] = [student.byTestId("demonstration"), page.getByRole("log")];
    const tapTo = async (act, step) => {
      await page.locator(`[data-act=demo-${act}]`).tap();
      await expect(student.byTestId("demo-position")).toHaveText(`${step} of 6`);
      await expect(player).not.toHaveAttribute("data-playing");
    };
    for (const step of [1, 2, 3]) await tapTo("next", step);
    await expect(page.locator(".notice-bar:visible")).toHaveCount(0);
    await expect(student.byTestId("demo-caption")).toHaveText(QUESTION);
    await expect(page.locator("body")).not.toContainText(/killed|expired|restarted/);
    const atQuestion = await student.hash();
    await tapTo("next", 4);
    await expect(page.getByRole("tab", { name: "Cluster" })).toHaveAttribute("aria-selected", "true");
    await tapTo("back", 3);
    expect(await student.hash()).toBe(atQuestion);

    await page.reload();
    for (const step of [4, 5, 6]) await tapTo("next", step);
    await expect(log).toContainText(/Lease A expired/);
    await log
      .getByRole("button", { name: /^What if/ })
      .last()
      .tap();
    await student.button(/kill infra2 instead/).tap();
    await expect(student.byTestId("comparison").getByRole("heading", { level: 3 })).toContainText(/earlier/);
    await tapTo("back", 5);
    await expect(student.button("Leave the demonstration")).toBeHidden();
    await tapTo("next", 6);
    await student.button("Leave the demonstration").tap();
    await expect(student.byTestId("caption")).toHaveCount(3);
    await student.leave();
  },
);

test("demonstration: an iframe with one picture has the player, which follows the keys", async ({
  browser,
  appUrl,
}) => {
  const [teacher, link] = await record(browser, appUrl);
  const src = new URL(`?view=store&demo=1${new URL(link).hash}`, link).href;
  const body = `<iframe src="${src}" width="700" height="400" title="Demonstration"></iframe>`;
  await teacher.page.route("**/post.html", (route) => route.fulfill({ contentType: "text/html", body }));
  await teacher.page.goto(new URL("post.html", link).href);
  const frame = teacher.page.frameLocator("iframe");
  await frame.getByRole("button", { name: "Start" }).click();
  await teacher.page.keyboard.press("ArrowRight");
  await expect(frame.locator(".store")).toContainText("job");
  await teacher.page.keyboard.press("PageUp");
  await expect(frame.getByTestId("demo-position")).toHaveText("1 of 6");
  await expect(frame.locator(".store")).not.toContainText("job");
  await teacher.leave();
});

test(
  "demonstration: a caption is added above an earlier entry, changed and removed",
  { tag: "@replay" },
  async ({ browser, appUrl }) => {
    const user = await Learner.open(browser, appUrl, { query: "&scene=queue" });
    const [{ page }, captions] = [user, user.byTestId("caption")];
    const hash = await user.hash();
    await page.getByRole("button", { name: "rev 3, actions" }).click();
    await user.button("Add a caption").click();
    await expect(page.getByRole("textbox", { name: "Caption" })).toBeFocused();
    await page.keyboard.insertText("Which comes first?");
    await page.keyboard.press("Enter");
    await expect(page.locator("[data-entry=caption] + [data-entry=command]")).toContainText("19c0");
    await user.button("Change this caption").click();
    await page.getByRole("textbox", { name: "Caption" }).fill("A second job");
    await user.button("Save").click();
    await expect(captions).toHaveText("A second job");
    expect(await user.hash()).toBe(hash);
    await user.button("Change this caption").click();
    await user.button("Remove").click();
    await expect(captions).toHaveCount(0);

    await user.button("Watch the setup").click();
    await user.button("Start").click();
    await expect(user.byTestId("demo-caption")).toContainText("Each job is a key");
    await user.button("Leave the demonstration").click();
    await expect(user.byTestId("scene-task")).toBeVisible();
    await user.leave();
  },
);

test("demonstration: a saved page has the captions, events and pictures, and no script", async ({
  browser,
  appUrl,
}) => {
  const [teacher, link] = await record(browser, appUrl);
  const download = teacher.page.waitForEvent("download");
  await teacher.chooseExport("Save as a page");
  const html = readFileSync(await (await download).path(), "utf8");
  await teacher.leave();
  const page = await browser.newPage();
  await page.setContent(html);
  await expect(page.locator("h2")).toHaveText(["A key with a lease", QUESTION, "The countdown restarted"]);
  await expect(page.getByRole("link")).toHaveAttribute("href", link);
  await expect(page.locator("script, b > b, h2 b")).toHaveCount(0);
  const pictures = page.locator("figure > svg");
  await expect(pictures).toHaveCount(4);
  await expect(pictures.nth(0)).toContainText("job");
  await expect(pictures.nth(3)).toContainText(/infra1.*down/is);
  await expect(page.locator(".event").last()).toContainText("Lease A expired");
  await page.close();
});

test("lecture: a long slide scrolls to its answer, and the planner finds a lesson by its text", async ({
  browser,
  appUrl,
}) => {
  const slide = encodeURIComponent(`Title\n${"- a point\n".repeat(40)}\n> The answer`);
  const user = await Learner.open(browser, appUrl, { query: `&plan=1_text.2.${slide}_end` });
  await user.page.getByRole("searchbox").fill("lease leader dies");
  await expect(user.page.locator(".plan__additions").getByRole("button").first()).toHaveText(
    /^Lesson.*(lease|leader)/i,
  );
  await user.button("Present").click();
  await user.button("Show the answer").click();
  await expect(user.page.locator(".slide-answer")).toBeInViewport();
  await user.leave();
});
