// Students take turns at one computer. Each gets their own score, and sees nothing of the others.

import { readFileSync } from "node:fs";

import { violations } from "./axe.mjs";
import { codeEditor } from "./editor.mjs";
import { Student } from "./lessons.mjs";
import { sessionTitles } from "./my-work.mjs";
import { expect, test } from "./playwright/fixtures.mjs";
import { addFiles, download, rowsOf, summaryIs } from "./submissions.mjs";

const NAMES = ["Ines", "Jun", "Kofi"];
const ASSIGNMENTS = {
  task: {
    query: "homework=core-keys.1.4",
    ready: (user) => user.byTestId("task-goals").waitFor(),
    async solve(user) {
      await user.enter("etcdctl del user/1/ --prefix", "2");
      await user.byTestId("task-solved").waitFor();
    },
    fail: (user, name) => user.enter(`etcdctl put secret-of-${name} 1`, "OK"),
  },
  puzzle: {
    query: "puzzle=one-more-revision&assigned=1",
    ready: (user) => user.byTestId("homework").waitFor(),
    async solve(user) {
      for (const line of ["put hi etcd", "put hi etcd", "del hi"]) {
        await user.prompt().fill(line);
        await user.page.keyboard.press("Enter");
      }
      await user.page.getByText("etcd never overwrites").first().waitFor();
    },
    fail: (user, name) => user.enter(`etcdctl get secret-of-${name}`, `secret-of-${name}`),
  },
};

async function visit(user, query) {
  await user.page.goto(`${user.base}?lang=en&${query}`);
  await user.loaded();
}

async function afterReload(user, action) {
  await Promise.all([user.page.waitForEvent("load"), action()]);
  await user.loaded();
}

async function downloadFrom(user, button) {
  const [file] = await Promise.all([user.page.waitForEvent("download"), user.button(button).click()]);
  return readFileSync(await file.path(), "utf8");
}

/** Returns the student's file. */
async function leave(user) {
  const file = await downloadFrom(user, "Next student…");
  await afterReload(user, () => user.button("I have the file. Clear my work").click());
  return file;
}

const openFile = (user, text) =>
  user.page
    .getByLabel("Continue from my file…")
    .setInputFiles({ name: "work.json", mimeType: "application/json", buffer: Buffer.from(text) });

/** Returns everything that the browser has stored for the site. */
const storedText = async (user) =>
  JSON.stringify([
    await user.context.storageState({ indexedDB: true }),
    await user.page.evaluate(() => ({ ...sessionStorage })),
  ]);

for (const [seed, tag] of [
  [1, []],
  [2, ["@full"]],
  [3, ["@full"]],
]) {
  test(
    `next student: three students get their own scores, and see nothing of the others (seed ${seed})`,
    { tag },
    async ({ browser, appUrl }) => {
      let state = seed * 7919;
      const below = (count) => (state = (state * 48271) % 0x7fffffff) % count;
      const user = await Student.open(browser, appUrl, { query: "&editor" });
      await codeEditor(user.page, "Lesson text").fill("title The teacher's draft");
      const otherTab = await user.context.newPage();
      // The students get different results, whichever of the four these are.
      const firstResult = below(4);
      const solves = (name, index) => Boolean((firstResult + NAMES.indexOf(name)) & (1 << index));
      const [files, submissions, expected] = [{}, {}, []];

      // Everyone does one assignment, and comes back for the other.
      for (const [index, assignment] of Object.values(ASSIGNMENTS).entries()) {
        const start = below(NAMES.length);
        for (const name of [...NAMES.slice(start), ...NAMES.slice(0, start)]) {
          await visit(user, assignment.query);
          await assignment.ready(user);
          expect(await storedText(user)).not.toMatch(/secret-of|del user|put hi|Ines|\bJun\b|Kofi/);
          await expect(user.page.locator("body")).not.toContainText(/secret-of|Solved/);
          const nameField = user.byTestId("homework").getByLabel("Your name").first();
          await expect(nameField).toHaveValue("");
          if (files[name]) {
            await user.button("Hand in…").first().click();
            await afterReload(user, () => openFile(user, files[name]));
            await expect(nameField).toHaveValue(name);
          } else await nameField.fill(name);
          await (solves(name, index) ? assignment.solve(user) : assignment.fail(user, name));
          if (files[name]) {
            for (const [kind, { query, ready }] of Object.entries(ASSIGNMENTS)) {
              await visit(user, query);
              await ready(user);
              await user.button("Hand in…").first().click();
              submissions[`${name} ${kind}.homework`] = await download(user, "Save file");
            }
            expected.push([name, solves(name, 0), solves(name, 1)]);
          } else {
            await otherTab.goto(`${appUrl}?lang=en&mode=playground`);
            await otherTab.evaluate(
              async (name) => (await window.etcdscopeReady).exec(`put secret-of-${name} 2`),
              name,
            );
            await otherTab.reload();
            await user.page.bringToFront();
            await user.button("Hand in…").first().click();
          }
          files[name] = await leave(user);
          expect(files[name]).toContain(`put secret-of-${name} 2`);
          for (const other of NAMES.filter((other) => other !== name))
            expect(files[name]).not.toContain(`secret-of-${other}`);
          await expect(otherTab.locator("body")).not.toContainText("secret-of");
        }
      }

      await visit(user, "work");
      await expect(sessionTitles(user.page)).toHaveCount(0);
      await expect(user.byTestId("work-draft").locator(".list__row")).toHaveCount(1);
      await visit(user, "submissions");
      await addFiles(user, submissions);
      await summaryIs(user, "6 of 6 checked, 0 with problems");
      const isPuzzleFirst = /^One more/.test(await user.byTestId("grades").locator("thead th").nth(1).innerText());
      const points = (await rowsOf(user, "grades")).map((row) => row.split(" | ").slice(0, 3));
      const row = ([name, task, puzzle]) => [
        name,
        ...(isPuzzleFirst ? [puzzle, task] : [task, puzzle]).map((it) => `${Number(it)}`),
      ];
      expect(points).toEqual(expected.sort().map(row));
    },
  );
}

test(
  "next student: answers that an earlier release set aside open, but not over another student's",
  { tag: "@full" },
  async ({ browser, appUrl }) => {
    const { local } = JSON.parse(
      readFileSync(new URL("../data/saved-work/f0e717eb/students.json", import.meta.url), "utf8"),
    );
    const localStorage = Object.entries(local).map(([name, value]) => ({ name, value }));
    const storageState = { cookies: [], origins: [{ origin: new URL(appUrl).origin, localStorage }] };
    const user = await Student.open(browser, appUrl, { query: "&homework=core-keys", storageState });
    await user.byTestId("homework").getByLabel("Your name").first().fill("ada");
    await user.button("Hand in…").first().click();
    const ada = await downloadFrom(user, "Download earlier answers");
    await openFile(user, ada);
    await expect(user.page.getByRole("alert").getByText("Nothing was imported").first()).toBeVisible();

    await user.button("Hand in…").first().click();
    await downloadFrom(user, "Next student…");
    expect(await violations(user.page)).toEqual([]);
    expect(await leave(user)).toContain("name Cy");
    await user.button("Hand in…").first().click();
    await afterReload(user, () => openFile(user, ada));
    await user.button("Hand in…").first().click();
    await expect(user.page.getByText("Steps done: 3 of 4. Questions answered: 2 of 2.")).toBeVisible();
    await expect(user.page.getByLabel("Student ID")).toHaveValue("001");
  },
);

test("next student: a lab sheet has its own cluster", async ({ browser, appUrl }) => {
  const user = await Student.open(browser, appUrl, { query: `&${ASSIGNMENTS.task.query}` });
  await ASSIGNMENTS.task.solve(user);
  await visit(user, "sheet=stale");
  await user.byTestId("sheet").waitFor();
  await expect(user.page.getByRole("log")).not.toContainText("del user");
  await user.enter('etcdctl del "" --prefix', "0");
  await visit(user, ASSIGNMENTS.task.query);
  await user.byTestId("task-solved").waitFor();
  await expect(user.page.getByRole("log")).not.toContainText('del ""');
});
