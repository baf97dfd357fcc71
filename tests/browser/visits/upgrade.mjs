// Saved sessions, progress and links of each release still open. See ../record-storage.mjs.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";

import { api } from "../api.mjs";
import { nativeHash } from "../native-hash.mjs";
import { LATEST_RELEASE, fillStorage } from "../recordings.mjs";
import { Visitor } from "../visitor.mjs";

const RECORDINGS = new URL("../../data/browser-storage/", import.meta.url);

const opens = (file) => async (browser, base) => {
  const { fragment, ...storage } = JSON.parse(readFileSync(new URL(file, RECORDINGS), "utf8"));
  const hash = nativeHash(fragment);
  const assertLesson = async (user) => {
    await user.byTestId("step-1").waitFor();
    assert.equal(await api(user.page).hash(), hash);
    assert.equal((await user.exec("cat note")).stdout, "mine\n");
  };

  const recipient = await Visitor.open(browser, base, { mode: "workbench", query: fragment });
  await assertLesson(recipient);
  await recipient.leave();

  const owner = await Visitor.open(browser, base, { mode: "workbench", prepare: (page) => fillStorage(page, storage) });
  await assertLesson(owner);
  await owner.button("All lessons").click();
  assert.match(await owner.byTestId("lesson-core-elections").textContent(), /1 of 4/);
  await owner.openPlayground();
  assert.equal((await owner.exec("etcdctl get my/own")).stdout, "my/own\n1\n");
  await owner.leave();
};

export const visits = readdirSync(RECORDINGS)
  .filter((file) => !file.endsWith("-tabs.json"))
  .map((file) => [
    `upgrade: the sessions, progress and link in ${file} open in the same state`,
    opens(file),
    { replay: true, full: !file.startsWith(LATEST_RELEASE) },
  ]);
