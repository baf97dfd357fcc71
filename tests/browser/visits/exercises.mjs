// Tasks and puzzles as homework: the grade reflects what the student did, and the teacher can replay it.

import assert from "node:assert/strict";

import { codeEditor } from "../editor.mjs";
import { violations } from "../axe.mjs";
import { Student } from "../lessons.mjs";
import { addFiles, download, rowsOf, summaryIs } from "../submissions.mjs";

async function handIn(student, name) {
  await student.page.locator("[data-act=hand-in]").click();
  await student.page.locator("#hand-in").getByLabel("Your name").fill(name);
  const file = await download(student, "Save file");
  await student.page.keyboard.press("Escape");
  return file;
}

async function discard(student) {
  await student.page.locator("[data-act=hand-in]").click();
  await student.button("Discard my answers…").click();
  await student.page.getByRole("button", { name: /^Yes, discard/ }).click();
}

async function collect(teacher, base, files, problems = 0) {
  const count = Object.keys(files).length;
  await teacher.page.goto(`${base}?lang=en&submissions`);
  await addFiles(teacher, files);
  await summaryIs(teacher, `${count} of ${count} checked, ${problems} with problems`);
  await teacher.page.getByRole("tab").nth(1).click();
  return rowsOf(teacher, "class-homework");
}

async function task(browser, base) {
  const prepare = (page) =>
    page.addInitScript(() => {
      navigator.storage.persist = async () => (window.hasRequestedPersistence = true);
    });
  const user = await Student.open(browser, base, { query: "&lesson=core-keys", prepare });
  await user.page.locator(".player").waitFor();
  await user.share();
  await user.button("Assign as homework").click();
  await user.page.getByLabel("Only the task: Remove one user").check();
  const [link, files] = [await user.page.getByLabel("Assignment link").inputValue(), {}];
  for (const names of [["Ada", "Bob"], ["Cy"]]) {
    await user.page.goto(link);
    await user.byTestId("task-goals").waitFor();
    await user.enter("etcdctl del user/1 --prefix", "3");
    await user.button("Undo").click();
    await user.enter("etcdctl del user/1/ --prefix", "2");
    await user.byTestId("task-solved").waitFor();
    await user.page.getByRole("button", { name: /^Step 1:/ }).click();
    await user.byTestId("task-solved").waitFor({ state: "detached" });
    for (const name of names) files[name] = await handIn(user, name);
    await discard(user);
  }
  const rows = await collect(user, base, files, 2);
  assert.match(
    rows.join("\n"),
    /^Ada same attempt as Bob .* \| 1\/1 .*\nBob same attempt as Ada .* \| 1\/1 .*\nCy \| 1\/1 \| 1\/1 \| 1\/1 \| 0 /,
  );
  assert.equal(await user.page.evaluate(() => window.hasRequestedPersistence), true);
  await user.button("Commands and replay").last().click();
  const review = user.byTestId("class-review");
  await review.locator("ol button").first().click();
  assert.match(
    await review.locator("ol").innerText(),
    /Remove one user\s+etcdctl del user\/1 --prefix\s+3\s+The student went back here.\s+etcdctl del user\/1\/ --prefix\s*$/,
  );
  assert.deepEqual(await violations(user.page), []);
  await user.leave();
}

async function ownPuzzle(browser, base) {
  const user = await Student.open(browser, base, { query: "&editor" });
  await codeEditor(user.page, "Lesson text").fill("title T\nstep\ntitle S\n$ etcdctl put a 1\nexpect printed OK\n");
  assert.match(await user.byTestId("weak-checks").innerText(), /^Line 5: .* with echo/);
  await user.button("New puzzle").click();
  await user.button("Assign as homework").click();
  const link = await user.page.getByLabel("Assignment link").inputValue();
  assert.doesNotMatch(decodeURIComponent(link), /\$ crash/);
  // An offline copy assigns only this ending of the link.
  await user.page.goto(`${base}?lang=en&mode=lessons`);
  await user.byTestId("seek").fill(link.slice(link.indexOf("?")));
  await user.button("Hint 1/1").click();
  assert.equal(await user.button("Solution").count(), 0);
  await user.byTestId("node-infra1").click();
  await user.page.getByRole("menuitem", { name: "Power off infra1" }).click();
  const unsolved = await handIn(user, "Ada");
  await discard(user);
  await user.byTestId("node-infra1").click();
  await user.page.getByRole("menuitem", { name: "Power off infra1" }).click();
  await user.page.reload();
  await user.page.locator("[data-move=wait]").click();
  const rows = await collect(user, base, { unsolved, solved: await handIn(user, "Bob") });
  assert.match(rows.join("\n"), /^Ada \| 0\/1 \| 0\/1 \| 0\/1 \| 1 .*\nBob \| 1\/1 \| 1\/1 \| 1\/1 \| 0 /);
  await user.button("Commands and replay").last().click();
  await user.byTestId("class-review").locator(".learn-member.leader", { hasText: "infra2" }).waitFor();
  await user.leave();
}

async function partialWork(browser, base) {
  const user = await Student.open(browser, base, { query: "&mode=learn&homework=core-leases.1.4&present" });
  await user.button("Hint 1/2").click();
  await user.button("Hint 2/2").click();
  await user.mainButton().waitFor({ state: "detached" });
  await user.enter("txn -i", "compares:");
  await user.page.keyboard.type("\nput other 1\n\n\n");
  await user.page.locator(".terminal").getByText("SUCCESS", { exact: true }).waitFor();
  await user.enter(
    "etcdctl lease grant 30 && for key in addr load; do etcdctl put api/$key --ignore-value --lease=${LEASE}; done",
    "OK",
  );
  await user.page.locator(".task-goals [data-met=true]").waitFor();
  const [row] = await collect(user, base, { file: await handIn(user, "Ada") });
  assert.match(row, /0\/1✓ Both keys get a short lease✗ Both keys expire/);
  await user.leave();
}

export const visits = [
  [
    "exercises: presenting shows no solution, txn -i completes, and partial work is listed",
    partialWork,
    { full: true },
  ],
  ["exercises: a renamed copy of a task is flagged, and an identical attempt is not", task],
  ["exercises: a teacher's own puzzle is assigned, graded and replayed", ownPuzzle, { full: true }],
];
