// Describes what a build shows and stores. The recorders use it on a release, and the tests on today's build.

import { readFileSync } from "node:fs";

import { api } from "./api.mjs";

/** The default tier opens this release's recordings, and the full tier those of every release. */
export const LATEST_RELEASE = "f0e717eb";

/** Returns a test's options, given the name of its recording, which starts with the release. */
export const tierOf = (name) => ({ tag: name.startsWith(LATEST_RELEASE) ? [] : ["@full"] });

/** Returns the keys, leases and members as text. `tests/native/released_work.rs` writes the same lines. */
export function describeCluster({ revisions, leases, members }) {
  const quoted = JSON.stringify;
  return [
    `revision ${revisions.current}${revisions.compacted ? ` compacted=${revisions.compacted}` : ""}`,
    ...revisions.keys.map(
      ({ key, value, valueSize, createRevision, modRevision, version, lease }) =>
        `key ${quoted(key)} ${valueSize > 100 ? `(${valueSize} bytes)` : quoted(value)}` +
        ` create=${createRevision} mod=${modRevision} version=${version}${lease ? ` lease=${lease}` : ""}`,
    ),
    ...leases.leases.map(({ id, ttl }) => `lease ${id} ttl=${ttl}`),
    ...members.map(({ name, id, power }) => `member ${name} ${id} ${power}`),
  ];
}

export const clusterOf = async (page) => describeCluster(await api(page).state());

/** Returns where the playhead is, and the cluster there. */
export async function outcomeOf(page) {
  const { branch, inputs, time } = await api(page).position();
  return [`playhead ${JSON.stringify(branch)} inputs=${inputs} time=${time}us`, ...(await clusterOf(page))];
}

/** Returns a tab's URL without the app's own, and its `sessionStorage`. */
export const tabOf = (page) =>
  page.evaluate(() => ({ url: location.search + location.hash, session: { ...sessionStorage } }));

/** Returns what all tabs share. Releases up to f0e717eb have no `indexedDB`. */
export async function storageOf(page) {
  const [{ localStorage, indexedDB }] = (await page.context().storageState({ indexedDB: true })).origins;
  return { local: Object.fromEntries(localStorage.map(({ name, value }) => [name, value]).sort()), indexedDB };
}

/** Clicks a button, and returns the text of the file that it downloads. */
export async function downloadBy(page, button) {
  const pending = page.waitForEvent("download");
  await button.click();
  return readFileSync(await (await pending).path(), "utf8");
}

let lineCount = 0;

/** Types a line at the prompt, and waits for its end. If the clock is paused, runs it until then. */
export async function run(user, line) {
  const mark = `done ${(lineCount += 1)}`;
  await user.page.locator("#command").fill(`${line}; echo ${mark}`);
  await user.page.keyboard.press("Enter");
  const printed = user.page.getByRole("log").getByText(mark, { exact: true });
  await user.until(async () => {
    await user.page.evaluate(() => document.querySelector("[data-testid=run-on]")?.click());
    return (await printed.count()) > 0;
  }, `"${line}" did not end`);
}

/** Returns a plan's parts with their times, steps, private notes and demonstrated commands, as its printout has them. */
export async function lectureOf(page) {
  const printout = page.getByTestId("lecture-notes");
  await printout.locator("h4").first().waitFor({ state: "attached" });
  await page.waitForLoadState("networkidle");
  return printout.locator(":scope > :is(h3, .notes-own, pre), h4").evaluateAll((elements) =>
    elements.map((element) => {
      const kind = { H3: "part", H4: "  step", P: "  notes", PRE: "  commands" }[element.tagName];
      const text = [...element.childNodes].map((node) => node.textContent).join(kind === "part" ? " " : "");
      return `${kind} ${JSON.stringify(text.trim())}`;
    }),
  );
}

/** Returns the kind and title of each item in *My work*, except for sessions. */
export async function workOf(page) {
  await page.getByTestId("work-draft").waitFor();
  return page
    .locator("[data-testid^=work-]:not([data-testid=work-session]) .text-label")
    .evaluateAll((titles) =>
      titles.map((title) => `${title.closest("section").dataset.testid.slice(5)} ${title.textContent}`).sort(),
    );
}

/** Puts recorded items into a tab's storage, on a page of the site that does not start the app. */
export async function fillStorage(page, { local, indexedDB, session }) {
  await page.route("**/blank", (route) => route.fulfill({ contentType: "text/html", body: "" }), { times: 1 });
  await page.goto("blank");
  if (indexedDB) {
    const origins = [{ origin: new URL(page.url()).origin, localStorage: [], indexedDB }];
    await page.context().setStorageState({ cookies: [], origins });
  }
  await page.evaluate(
    ([local, session]) => void [Object.assign(localStorage, local), Object.assign(sessionStorage, session)],
    [local, session],
  );
}
