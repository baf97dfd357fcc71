// The command line of scripts/shots. Exits with 1 if a screen of this build does not open.

import { existsSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";

import { distPath } from "../../tests/browser/build.mjs";
import { launchBrowser } from "../deterministic/page.mjs";
import { serve } from "../server.mjs";
import { capture } from "./capture.mjs";
import { saveShot, writeReport } from "./report.mjs";
import { DEVICES, SCREENS } from "./screens.mjs";

const USAGE = "usage: scripts/shots DIRECTORY [--against OTHER_BUILD] [--only REGEX]";

/** @param {string} message @returns {never} */
function fail(message) {
  console.error(`shots: ${message}\n${USAGE}`);
  process.exit(2);
}

function parseOptions() {
  try {
    const { values, positionals } = parseArgs({
      options: { against: { type: "string" }, only: { type: "string" } },
      allowPositionals: true,
    });
    if (positionals.length !== 1) fail("name one directory for the screenshots");
    return { directory: positionals[0], against: values.against, only: new RegExp(values.only ?? "") };
  } catch (error) {
    return fail(error instanceof Error ? error.message : String(error));
  }
}

const { directory, against, only } = parseOptions();
const builds = [distPath(), ...(against === undefined ? [] : [against])];
for (const build of builds) if (!existsSync(join(build, "index.html"))) fail(`${build} has no index.html`);

const pages = Object.entries(SCREENS).flatMap(([screenName, screen]) =>
  Object.entries(DEVICES).flatMap(([deviceName, device]) =>
    ["en", "zh"].flatMap((language) => {
      const prefix = `${screenName}.${deviceName}.${language}`;
      const themes = ["light", "dark"].filter((theme) => only.test(`${prefix}.${theme}`));
      return themes.length ? [{ prefix, screen, device, language, themes }] : [];
    }),
  ),
);
if (!pages.length) fail(`${only} matches no name, such as tour.phone.zh.dark. The screens: ${Object.keys(SCREENS)}`);

const servers = await Promise.all(builds.map((build) => serve(build)));
const browser = await launchBrowser();
const rows = [];
try {
  for (const { prefix, screen, device, language, themes } of pages) {
    const [images, others] = await Promise.all(
      servers.map(({ url }) =>
        capture(browser, url, screen, device, language, themes).catch((/** @type {Error} */ error) =>
          themes.map(() => new Error(`${error.message}\n${error.cause ?? ""}`)),
        ),
      ),
    );
    for (const [index, theme] of themes.entries()) {
      const row = saveShot(directory, { name: `${prefix}.${theme}`, image: images[index], other: others?.[index] });
      if (row.change) console.log(`${row.name}: ${row.change}`);
      if (images[index] instanceof Error) process.exitCode = 1;
      rows.push(row);
    }
  }
} finally {
  await browser.close();
  for (const server of servers) server.close();
}
const changed = rows.filter(({ change }) => change).length;
const title = against === undefined ? `${rows.length} screenshots` : `${changed} of ${rows.length} screenshots differ`;
writeReport(directory, rows, title);
console.log(`${title}: ${join(directory, "index.html")}`);
