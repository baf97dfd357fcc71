// Reads the saved sessions, as My work lists them.

import { expect } from "./playwright/fixtures.mjs";

export const sessionRows = (page) => page.getByTestId("work-session").locator(".list__row");

export const sessionTitles = (page) => sessionRows(page).locator(".text-label");

/** Runs a command through the API, and returns what it prints. */
export const exec = (page, line) =>
  page.evaluate(async (line) => (await (await window.etcdscopeReady).exec(line)).stdout, line);

/** Waits until the database has a session that contains the text. */
export const savedToDatabase = (page, text) =>
  expect
    .poll(() =>
      page.evaluate(async () => {
        const ids = window.etcdscopeStore.summaries().map((summary) => new URLSearchParams(summary).get("id"));
        return (await Promise.all(ids.map(window.etcdscopeStore.readBack))).join("\n");
      }),
    )
    .toContain(text);
