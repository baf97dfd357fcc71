// Records in the page where a build came from, for the "Report a problem" dialog.

import { spawnSync } from "node:child_process";

import { ROOT } from "./paths.mjs";

/** Returns the abbreviated hash of the checkout's commit, or nothing outside a Git repository. */
export function currentCommit() {
  const { status, stdout } = spawnSync("git", ["rev-parse", "--short=8", "HEAD"], { cwd: ROOT, encoding: "utf8" });
  return status === 0 ? stdout.trim() : undefined;
}

/** Returns the URL without a trailing slash or `.git`. @param {string} text */
export function parseRepositoryUrl(text) {
  if (!/^https?:\/\/[\w.:-]+(\/[\w.~-]+)+\/?$/.test(text)) {
    throw new Error(`REPOSITORY_URL is '${text}'. Use the form https://github.com/USER/REPOSITORY.`);
  }
  return text.replace(/(\.git)?\/?$/, "");
}

/**
 * Adds the commit and the repository to the `<html>` tag, if they are known.
 * @param {string} page
 * @param {string | undefined} repositoryUrl
 */
export function withOrigin(page, repositoryUrl) {
  const commit = currentCommit();
  const attributes = [
    commit ? ` data-commit="${commit}"` : "",
    repositoryUrl ? ` data-repository="${parseRepositoryUrl(repositoryUrl)}"` : "",
  ];
  return page.replace("<html", `<html${attributes.join("")}`);
}
