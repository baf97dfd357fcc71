// Chromium and Debian's own Firefox, by the driver that the browser tests have anyway. A browser is
// started once; each page is another visitor's.

import { createRequire } from "node:module";

const packages = createRequire(new URL("../../package.json", import.meta.url));
const playwright = packages("playwright-core");

const OPTIONS = {
  chromium: { args: ["--no-sandbox", "--disable-gpu", "--disable-background-networking"] },
  // Any Firefox of one's own is spoken to by WebDriver BiDi.
  firefox: { channel: "moz-firefox" },
};

/**
 * Playwright 1.66 sets the color scheme of every new context with a command that Firefox ESR 153 lacks, and has no option
 * to leave it out. These tests set no color scheme.
 */
function skipMediaEmulation(browser) {
  const session = browser._connection.toImpl(browser)._browserSession;
  const send = session.send.bind(session);
  session.send = async (method, params) => (method === "emulation.setMediaFeaturesOverride" ? {} : send(method, params));
}

export async function startPlaywright(executablePath, engine) {
  const browser = await playwright[engine].launch({ executablePath, ...OPTIONS[engine] });
  if (engine === "firefox") skipMediaEmulation(browser);
  return { open: (size) => open(browser, size), close: () => browser.close() };
}

async function open(browser, { width, height, keeps = true }) {
  const serviceWorkers = keeps ? "allow" : "block";
  const context = await browser.newContext({ viewport: { width, height }, serviceWorkers });
  const page = await context.newPage();
  const troubles = [];
  page.on("pageerror", (error) => troubles.push(`page error: ${error.message}`));
  page.on("console", (message) => {
    if (message.type() === "error") troubles.push(`console: ${message.text()}`);
  });
  return {
    troubles,
    go: (url) => page.goto(url),
    run: (work, args) => page.evaluate(`(${work})(...${JSON.stringify(args)})`),
    click: (x, y) => page.mouse.click(x, y),
    type: (text) => page.keyboard.type(text),
    insert: (text) => page.keyboard.insertText(text),
    press: (key) => page.keyboard.press(key),
    // Without `caret` a style is put into the page, which its policy refuses.
    picture: (path) => page.screenshot({ path, caret: "initial" }),
    close: () => context.close(),
  };
}
