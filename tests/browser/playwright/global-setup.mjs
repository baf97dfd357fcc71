// Installs Chromium before the first test, however Playwright was started.

import { useTool } from "../tools.mjs";

export default function installBrowser() {
  useTool("browser");
}
