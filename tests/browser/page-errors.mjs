// Collects what goes wrong in a test's pages. An error that the test did not declare fails it.

import assert from "node:assert/strict";
import { setTimeout } from "node:timers/promises";

import { illegibleText } from "./legibility.mjs";

/** A page cancels these downloads when the user leaves or reloads it at once. */
const BACKGROUND_FILES =
  /\/etcdscope[^/]*\.wasm|\/(judge_bg\.wasm|worker\.js|editor\.js)|\.screen\.json$|\.story$|\.woff2$|\/puzzles\.txt$|\/errors\.txt$/;

/** The undeclared errors of each page in the current test. */
let lists = [];
let declarations = [];

function isDeclared(error) {
  const matching = declarations.filter(({ pattern }) => pattern.test(error));
  for (const declaration of matching) declaration.isMissing = false;
  return matching.length > 0;
}

function declare(pattern, isMissing) {
  declarations.push({ pattern, isMissing });
  for (const errors of lists) errors.splice(0, Infinity, ...errors.filter((error) => !isDeclared(error)));
}

/** Declares errors that the test causes on purpose. The test fails if none matches. */
export const expectError = (pattern) => declare(pattern, true);

/** Declares errors that the test may cause, depending on timing. */
export const allowError = (pattern) => declare(pattern, false);

/** Returns a list that receives the page's undeclared errors. With `base`, a request to anywhere else is one too. */
export function watchErrors(page, base) {
  const errors = [];
  const report = (error) => isDeclared(error) || errors.push(error);
  lists.push(errors);
  page.on("console", (message) => {
    if (message.text().startsWith("Service Worker registration blocked")) return;
    if (["error", "warning"].includes(message.type()))
      report(`console ${message.type()}: ${message.text()} (${message.location().url})`);
  });
  page.on("pageerror", (error) => report(`page error: ${error.message}`));
  page.on("crash", () => report("the tab crashed"));
  page.on("requestfailed", (request) => {
    const cause = request.failure()?.errorText;
    if (cause !== "net::ERR_ABORTED" || !BACKGROUND_FILES.test(request.url()))
      report(`request failed: ${request.url()} ${cause}`);
  });
  page.on("request", (request) => {
    if (base && ![base, "data:", "blob:"].some((prefix) => request.url().startsWith(prefix)))
      report(`outside request: ${request.url()}`);
  });
  page.on("response", (response) => response.status() >= 400 && report(`${response.status()}: ${response.url()}`));
  return errors;
}

/** A test may have stopped a page's frames, which the legibility check waits for. */
const LEGIBILITY_TIMEOUT_MS = 10_000;

/** Counts illegible text on a page's last screen as errors. An open dialog or menu may cover the rest. */
export async function reportIllegibleText(page) {
  const cover = ":is(:popover-open, dialog[open]):not(:has(:popover-open))";
  const inspect = async () => illegibleText(page, (await page.locator(cover).count()) ? cover : "body");
  // The test may have closed or crashed the page.
  const problems = await Promise.race([
    inspect().catch(() => []),
    setTimeout(LEGIBILITY_TIMEOUT_MS, [], { ref: false }),
  ]);
  lists.push(problems.map((problem) => `illegible: ${problem}`).filter((error) => !isDeclared(error)));
}

/** Ends a test. Throws if it had an undeclared error, or if an expected one did not occur. */
export function checkErrors() {
  // Closing a page cancels its requests.
  const undeclared = lists.flat().filter((error) => !error.endsWith("net::ERR_ABORTED"));
  const missing = declarations.filter(({ isMissing }) => isMissing).map(({ pattern }) => pattern);
  [lists, declarations] = [[], []];
  assert.deepEqual({ undeclared, missing }, { undeclared: [], missing: [] });
}
