// A sandboxed iframe without an origin finds its way from the app's directory to the single file.
//
//   node tests/cross-browser/sandbox.mjs ENGINE [DIST]

import { distPath } from "../browser/build.mjs";
import { folder, host } from "../browser/post.mjs";
import { launch } from "./engines.mjs";

const [engine, dist = distPath()] = process.argv.slice(2);
const html = `<!doctype html><script>onmessage = ({ data }) => (window.isReady ||= data.type === "ready")</script>
  <iframe sandbox="allow-scripts" src="/etcdscope/?view=store"></iframe>`;
const site = await host({ "/": folder({ "index.html": html }), "/etcdscope/": dist });
const browser = await launch(engine);
try {
  const page = await browser.open({ width: 1000, height: 800 });
  await page.go(site.url);
  await page.until(() => window.isReady);
  console.log(`ok      ${engine}: a sandboxed iframe`);
} finally {
  await browser.close();
  site.close();
}
