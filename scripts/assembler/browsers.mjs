// The oldest browsers that the app supports. index.html names them to users who come with an older one.

import { readFileSync } from "node:fs";
import { join } from "node:path";

import { ROOT } from "./paths.mjs";

const versions = /Chrome or Edge (\d+), Firefox (\d+), Safari ([\d.]+)/.exec(
  readFileSync(join(ROOT, "index.html"), "utf8"),
);
if (!versions) throw new Error("index.html does not name the supported browsers");
const [, chrome, firefox, safari] = versions;

/** Pairs of a browser and its version. */
export const OLDEST_BROWSERS = Object.entries({ chrome, firefox, safari });
