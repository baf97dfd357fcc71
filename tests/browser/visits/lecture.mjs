// A lecture plays from one link, survives the presenter's detours, and can be edited and printed.

import assert from "node:assert/strict";

import { codeEditor } from "../editor.mjs";
import { violations } from "../axe.mjs";
import { LECTURES, Lecturer, PROJECTORS } from "../lecturer.mjs";
import { Student } from "../lessons.mjs";

async function open(browser, base, query, { seed, ...options } = {}) {
  const teacher = await Student.open(browser, base, { query, viewport: PROJECTORS[1], ...options });
  return [teacher, Lecturer.forPlaywright(teacher.page, seed)];
}

const playsBothWays = (name, viewport, lang) => async (browser, base) => {
  const [teacher, lecturer] = await open(browser, base, `&lecture=${name}`, {
    viewport,
    lang,
    seed: viewport.width + name.length,
  });
  assert.ok((await lecturer.playBothWays()).length > 50);
  await teacher.leave();
};

async function whatIf(browser, base) {
  const [teacher, lecturer] = await open(browser, base, "&lesson=partition&present&goto=2&members=5");
  const start = await lecturer.screen();
  assert.match(await teacher.byTestId("members-notice").innerText(), /always has 3 members/);
  const down = () => teacher.page.locator(".learn-member.down").count();
  await lecturer.enter("sim kill infra3");
  await lecturer.enter("sim kill infra2");
  assert.deepEqual(await violations(teacher.page), []);
  await teacher.page.reload();
  assert.deepEqual([await lecturer.screen(), await down()], [{ isAway: true }, 2]);
  assert.deepEqual([await lecturer.press("PageUp"), await down()], [{ isAway: true }, 1]);
  assert.deepEqual(await lecturer.press("PageUp"), start);

  await lecturer.enter("sim kill infra1");
  assert.deepEqual(await lecturer.press("PageDown"), start);
  await teacher.button("Restore the what-if").click();
  await teacher.button("Use infra2").click();
  await teacher.types("etcdctl put a 1", "OK");
  assert.deepEqual(await lecturer.press("PageDown"), start);

  await teacher.page.locator("#command").pressSequentially("etcdctl le");
  await teacher.page
    .locator(".composer__choices")
    .getByRole("option", { name: /^lease/ })
    .first()
    .waitFor();
  const [list, prompt] = [
    await teacher.page.locator(".composer__choices:has([role=option])").boundingBox(),
    await teacher.page.locator("#command").boundingBox(),
  ];
  assert.ok(
    Math.abs(list.y - prompt.y) < 60 && list.y + list.height <= 720 && list.x + list.width <= 1280,
    JSON.stringify({ list, prompt }),
  );
  await teacher.page.locator("#command").fill("");
  await teacher.page.locator(".learn-member").first().click();
  assert.notDeepEqual(await lecturer.press("PageDown"), start, "an open menu blocks the clicker");

  await teacher.tab("Playground").click();
  await teacher.enter("etcdctl put hello world", "OK");
  await teacher.enter("sim partition infra1 infra5 / infra2 infra3 infra4; etcdctl put x 1; echo finished", "finished");
  assert.equal(await teacher.page.locator(".learn-member").count(), 5);
  assert.deepEqual(await lecturer.problems(), []);
  await teacher.page.keyboard.press("PageUp");
  await teacher.until(
    async () => (await teacher.page.locator(".learn-cut").count()) === 0,
    "Page Up does not undo the partition",
  );
  await teacher.leave();
}

async function editedPlan(browser, base) {
  const [teacher, lecturer] = await open(browser, base, "&mode=lessons", {
    permissions: ["clipboard-read", "clipboard-write"],
  });
  const { page } = teacher;
  await teacher.byTestId("seek").fill("lecture plan");
  await teacher.byTestId("found").waitFor();
  await teacher.byTestId("plan-intro").click();
  await teacher.button("Remove: An introduction to etcd").click();
  await teacher.button("Remove: How do I store and find keys?").click();
  await teacher.button("Move up: What is a lease for?").click();
  await page.getByLabel("First step").first().selectOption("2");
  await teacher.button("Your own text").click();
  await page.getByRole("textbox", { name: "Your own text" }).fill("<b>a_b</b> & 再见\n- Why?\n> 1. Because\n> 2. Also");
  await teacher.button("Remove: What to remember").click();
  await teacher.button("Undo").click();
  await page.reload();
  await page.getByRole("heading", { name: /parts, 42 min/ }).waitFor();
  await teacher
    .byTestId("lecture-notes")
    .getByText(/Answer: [ABC]. Only web\/load/)
    .waitFor();
  assert.deepEqual(await violations(page), []);
  const pages = (await page.pdf()).toString("latin1").match(/\/Type \/Page\b/g).length;
  assert.ok(pages >= 2 && pages <= 5, `the notes have ${pages} pages`);
  await teacher.button("Copy lecture link").click();
  await page.getByRole("button", { name: /Copied/ }).waitFor();
  const link = await page.evaluate(() => navigator.clipboard.readText());

  await page.goto(link);
  assert.match((await lecturer.screen()).text, /^The server crashes/);
  const midStep = await lecturer.press("PageDown");
  await teacher.button("Exit presentation").click();
  await teacher.byTestId("lecture-plan").waitFor();
  await page.goBack();
  assert.deepEqual(await lecturer.screen(), midStep);
  await page.reload();
  assert.deepEqual(await lecturer.screen(), midStep);
  await page.getByLabel("Parts of the lecture").selectOption("8");
  assert.equal((await lecturer.screen()).text, "<b>a_b</b> & 再见\nWhy?");
  assert.match((await lecturer.press("PageDown")).text, /\n1\. Because\n2\. Also$/);
  assert.deepEqual(await violations(page), []);

  await page.goto(link.slice(0, -4));
  await page.getByText("This lecture link is cut off").first().waitFor();
  await teacher.leave();
}

async function ownParts(browser, base) {
  const [teacher] = await open(browser, base, "&editor", { permissions: ["clipboard-read", "clipboard-write"] });
  const { page } = teacher;
  await teacher.button("New task").click();
  await codeEditor(page, "Lesson text").pressSequentially("# mine\n");
  await page.goto(`${base}?lang=en&mode=playground&members=5`);
  await teacher.enter("sim kill infra2; etcdctl put price 10", "OK");
  await teacher.chooseFromMenu("My work");
  await page.getByRole("link", { name: "New lecture" }).click();
  await page.getByRole("textbox", { name: "Your own text" }).pressSequentially("Week 1");
  for (const name of ["Playground, as it is now", /^Bring back/, /^Homework · Bring back/]) {
    await page.locator(".plan__additions").getByRole("button", { name }).click();
  }
  await page.getByRole("textbox", { name: "Demonstration" }).fill("One down");
  await teacher.byTestId("lecture-notes").getByText("homework=custom").waitFor();
  await teacher.button("Copy lecture link").click();
  await page.getByRole("button", { name: /Copied/ }).waitFor();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  const homework = await teacher.byTestId("lecture-notes").getByText("homework=custom").textContent();
  await teacher.chooseFromMenu("My work");
  await teacher.byTestId("work-lecture").waitFor();
  assert.deepEqual(await teacher.byTestId("work-lecture").locator(".text-label").allInnerTexts(), ["Week 1"]);
  await teacher.button("Delete: One down").click();
  await page.getByText("because a lecture uses it").first().waitFor();
  await teacher.leave();

  const [other, lecturer] = await open(browser, base, "");
  await other.page.goto(link);
  assert.equal((await lecturer.screen()).text, "Week 1");
  const down = () => other.page.locator(".learn-member.down").count();
  await lecturer.press("PageDown");
  assert.deepEqual([await other.page.locator(".learn-member").count(), await down()], [5, 0]);
  await lecturer.press("PageDown");
  assert.equal(await down(), 1);
  await other.printed(/^OK$/);
  await lecturer.enter("sim kill infra3");
  await other.printed("infra3 killed");
  await other.button("Back to the demo").click();
  assert.equal(await down(), 1);
  assert.match((await lecturer.press("PageDown")).text, /Make a write succeed/);
  await lecturer.press("PageUp");
  await other.button("Show it").click();
  assert.equal(await down(), 2, "Page Up lost the presenter's command");
  await lecturer.press("PageUp");
  assert.equal(await down(), 1);
  await lecturer.press("PageUp");
  assert.equal(await down(), 0);
  assert.equal((await lecturer.press("PageUp")).text, "Week 1");
  await other.page.getByLabel("Parts of the lecture").selectOption("3");
  await other.page.locator(".qr").waitFor();
  assert.ok((await other.page.locator(".qr").boundingBox()).height > 0.7 * other.page.viewportSize().height);
  await other.button("Exit presentation").click();
  assert.equal(await other.byTestId("lecture-notes").getByText("homework=custom").textContent(), homework);
  await other.leave();
}

async function longLecture(browser, base) {
  const [teacher] = await open(browser, base, "&plan=1_text.2.Week+1_text.2.End_end", {
    permissions: ["clipboard-read", "clipboard-write"],
  });
  const { page } = teacher;
  const copyLink = async () => {
    await teacher.button("Copy lecture link").click();
    await page.getByRole("button", { name: /Copied/ }).waitFor();
    return page.evaluate(() => navigator.clipboard.readText());
  };
  await teacher.button("Add a part after this: Week 1").click();
  await page.getByLabel("Add a part…").fill("lesson LEASE");
  await teacher.button("Lesson · What is a lease for?").waitFor();
  await page.keyboard.press("Enter");
  await page.locator(".plan__parts > li").nth(1).getByText("What is a lease for?").first().waitFor();
  assert.equal(await page.getByLabel("Add a part…").inputValue(), "");
  const slide = "Week 1\n| Flag | Use |\n|---|---|\n| `-w` | <i> |\n```\n> put a 1\n```\n》 Hidden";
  await page.getByRole("textbox", { name: "Your own text" }).first().fill(slide);
  await page.locator(".plan__preview").getByRole("cell", { name: "<i>" }).waitFor();
  assert.deepEqual(await violations(page), []);

  // Random characters are the worst case for compression.
  let seed = 1;
  const character = () => String.fromCodePoint(0x4e00 + ((seed = (seed * 48271) % 2147483647) % 20_000));
  const slides = Array.from({ length: 40 }, (_, n) => `${n}\n${Array.from({ length: 1997 }, character).join("")}`);
  await page.evaluate(
    (parts) => {
      const key = Object.keys(localStorage).find((key) => localStorage[key].includes("_text.2.Week"));
      localStorage[key] = localStorage[key].replace(/_end$/, `${parts}_end`);
    },
    slides.map((text) => `_text.1.${text}`).join(""),
  );
  await page.goto(`${base}?lang=en&plan`);
  await page.getByRole("link", { name: /^Plan and notes.*Week 1/ }).click();
  await page.getByRole("heading", { name: /^43 parts/ }).waitFor();
  const oldLink = await copyLink();
  assert.ok(oldLink.split("#")[0].length < 200);
  await page.getByRole("textbox", { name: "Your own text" }).nth(1).fill("The end");
  await page.reload();
  await page.locator(".plan__preview").getByText("The end").waitFor();
  await page.goto(oldLink);
  await teacher.button("Exit presentation").click();
  await page.getByText("My work has another version of this lecture.").waitFor();
  await teacher.chooseFromMenu("My work");
  await teacher.byTestId("work-lecture").waitFor();
  const titles = await teacher.byTestId("work-lecture").locator(".text-label").allInnerTexts();
  assert.deepEqual(titles, ["Week 1 (2)", "Week 1"]);
  await teacher.leave();

  const [other, lecturer] = await open(browser, base, "");
  await other.page.goto(oldLink);
  await lecturer.screen();
  assert.deepEqual(await other.page.locator(".slide :is(th, td, pre, .slide-answer)").allInnerTexts(), [
    "Flag",
    "Use",
    "-w",
    "<i>",
    "> put a 1",
  ]);
  await other.page.getByLabel("Parts of the lecture").selectOption("42");
  assert.equal((await lecturer.screen()).text, slides[39]);
  await other.leave();
}

export const visits = [
  ["lecture: forty full slides travel in a link, with tables and code", longLecture, { full: true }],
  ["lecture: a demonstration and an own exercise travel in the link, and Page Up undoes Page Down", ownParts],
  ["lecture: Page Up undoes a what-if, and five members are legible", whatIf],
  ["lecture: an edited plan has its own link and notes", editedPlan],
  ...LECTURES.flatMap((name, row) =>
    PROJECTORS.map((viewport, column) => {
      const lang = (row + column) % 3 === 2 ? "zh" : "en";
      return [
        `lecture: ${name} plays both ways at ${viewport.width}×${viewport.height} (${lang})`,
        playsBothWays(name, viewport, lang),
        { full: true, matrix: column !== row % PROJECTORS.length },
      ];
    }),
  ),
];
