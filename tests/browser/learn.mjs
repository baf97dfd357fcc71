// Helpers for tests of the Learn view.

import { watchedPage } from "./browser.mjs";
import { Visitor } from "./visitor.mjs";

/** A first-time user of the Learn view. */
export class Learner extends Visitor {
  static async open(browser, base, { lang = "en", query = "", prepare, ...options } = {}) {
    const viewport = { width: 1366, height: 650 };
    const watched = await watchedPage(browser, base, { mode: null, viewport, ...options });
    const learner = new Learner(watched, lang, base);
    await prepare?.(watched.page);
    watched.page.setDefaultTimeout(60_000);
    await watched.page.goto(`${base}?lang=${lang}${query}`);
    await learner.loaded();
    return learner;
  }

  async loaded() {
    await this.page.locator("[data-rest=here]").waitFor();
  }

  tab(name) {
    return this.page.locator(".header").getByRole("link", { name, exact: true });
  }

  async stage() {
    return Number(await this.byTestId("tour").getAttribute("data-stage"));
  }

  atStage(index) {
    return this.page.locator(`.tour[data-stage="${index}"] #tour-button[data-playing=false]`).waitFor();
  }

  title() {
    return this.page.getByRole("heading", { level: 1 }).innerText();
  }

  /** Presses the tour's button and skips the animation. */
  async skipStage() {
    const next = (await this.stage()) + 1;
    await this.page.evaluate(async () => {
      const button = document.getElementById("tour-button");
      const { stage } = button.closest(".tour").dataset;
      button.click();
      while (button.closest(".tour").dataset.stage === stage) {
        if (button.dataset.playing === "true") button.click();
        await new Promise(requestAnimationFrame);
      }
    });
    await this.atStage(next);
  }

  async skipTo(title) {
    while ((await this.title()) !== title) await this.skipStage();
  }

  /** The tour's last stage has the link to start over. */
  async isAtEnd() {
    return (await this.page.locator(".tour-more").count()) > 0;
  }

  /** Types a line at the first prompt and waits for a line of its output. */
  async enter(line, output) {
    await this.page.locator("#command").fill(line);
    await this.page.keyboard.press("Enter");
    await this.printed(output);
  }

  /** The prompt of the active shell. A second shell may be beside it. */
  prompt() {
    return this.page.locator("#command");
  }

  /** Waits until a visible shell has printed the text. */
  printed(text) {
    return this.page.getByRole("log").getByText(text).last().waitFor();
  }

  sentence() {
    return this.byTestId("store-sentence");
  }
}
