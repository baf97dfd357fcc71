// Trunk's post_build hook. It builds the app into Trunk's staging directory, and keeps the script with
// which `trunk serve` reloads open pages.

import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const { TRUNK_STAGING_DIR: staging, TRUNK_PROFILE: profile } = process.env;
if (!staging) throw new Error("this script is Trunk's hook: run `trunk build` or scripts/build");
const page = join(staging, "index.html");

// index.html has no inline script of its own.
const [reloadScript] = /<script>[^]*<\/script>/.exec(readFileSync(page, "utf8")) ?? [];

const kind = profile === "release" ? "--release" : "--plain";
const { status } = spawnSync("bash", ["scripts/build", kind], { stdio: "inherit" });
if (status !== 0) process.exit(1);

if (reloadScript) {
  // Trunk puts its address into the script on each request, so the policy cannot list the script's hash.
  const html = readFileSync(page, "utf8").replace("script-src 'self'", "$& 'unsafe-inline'");
  writeFileSync(
    page,
    html.replace(/(?=<\/body>)/, () => reloadScript),
  );
}
