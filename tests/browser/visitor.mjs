// A visitor of the page: finds things by what a person or a screen reader finds them by, types,
// presses, reads. English names are the page's interface; Chinese ones are here to see that the
// same visit works in Chinese.

import assert from "node:assert/strict";

import { api, apiReady } from "./api.mjs";
import { watchedPage } from "./browser.mjs";
import { reportIllegibleText } from "./page-errors.mjs";
import { assertReplayTest } from "./playwright/test-info.mjs";

export const NAMES = {
  en: {
    command: "Command",
    newShell: "New shell",
    jumpExpiry: "Jump to next lease expiry",
    completions: "Completions",
    language: "中文",
    kill: "Kill",
    actions: (member) => `${member} actions`,
    run: (line) => `Run ${line}`,
    pause: "Pause",
    play: "Play",
    step: "Step",
  },
  zh: {
    command: "命令",
    newShell: "新建终端",
    jumpExpiry: "跳到下一次租约到期",
    completions: "补全",
    language: "EN",
    kill: "杀掉进程",
    actions: (member) => `${member} 的操作`,
    run: (line) => `运行 ${line}`,
    pause: "暂停",
    play: "播放",
    step: "单步",
  },
};

const PATIENCE = 60_000;

/** Starts an empty cluster from the Scenes menu, by default of the current size. */
export async function startNewCluster(page, members) {
  await page.locator("[data-act=scenes]").click();
  await page.locator("[data-act=new-cluster]").click();
  if (members) await page.locator("#setting-members").selectOption(String(members));
  await page.locator("[data-act=open-new]").click();
}

export class Visitor {
  /** Opens the page in a language and waits until the cluster has a leader. */
  static async open(browser, base, { lang = "en", query = "", link, prepare, leader, ...options } = {}) {
    const watched = await watchedPage(browser, base, options);
    await prepare?.(watched.page);
    const visitor = new Visitor(watched, lang, base);
    watched.page.setDefaultTimeout(PATIENCE);
    await watched.page.goto(link ?? `${base}?lang=${lang}${query}`);
    await visitor.settled(leader);
    // Until the complete wasm module has loaded, the app can pause.
    await watched.page.waitForFunction(() => document.documentElement.dataset.rest === "here");
    return visitor;
  }

  constructor({ page, context, troubles, requests }, lang, base) {
    Object.assign(this, { page, context, troubles, requests, base, names: NAMES[lang] });
  }

  /** The program stands and its members agree on a leader. */
  async settled(leader = /^infra\d/) {
    await apiReady(this.page);
    await this.health("leader", leader);
  }

  speaks(lang) {
    this.names = NAMES[lang];
  }

  byTestId(id) {
    return this.page.locator(`[data-testid="${id}"]`);
  }

  button(name) {
    return this.page.getByRole("button", { name, exact: true });
  }

  /** Chooses an item of the header's menu. */
  async chooseFromMenu(name) {
    await this.page.locator("[popovertarget=menu]:visible").click();
    await this.page.getByRole("menuitem", { name }).click();
  }

  async share() {
    await this.page.locator("[popovertarget=share]:not([popovertargetaction=hide]):visible").click();
  }

  /** Opens the open Share dialog's Export menu, and returns one of its items. */
  async exportItem(name) {
    const menu = this.page.locator("#export-menu");
    if (!(await menu.isVisible())) await this.page.locator("[popovertarget=export-menu]").click();
    return menu.getByRole("menuitem", { name });
  }

  async chooseExport(name) {
    await (await this.exportItem(name)).click();
  }

  async openPictureDialog() {
    await this.share();
    await this.button("Save a picture…").click();
  }

  /** Selects a tab above the picture, such as `log` or `time`. */
  async showTab(id) {
    await this.page.locator(`#tab-${id}`).click();
    await this.page.locator(`#tab-${id}[aria-selected=true]`).waitFor();
  }

  /** Opens the explanation of the latest request, with the request in each notation. */
  async showRequest() {
    await this.page.locator(".entry__why").last().click();
    await this.page.locator(".requests > summary").click();
    await this.byTestId("tongue-answer").waitFor();
  }

  /** The button that opens a member's menu. It is in view with Messages on. */
  memberMenuButton(name) {
    return this.page.locator(`[data-testid="node-${name}"] + .member-menu`);
  }

  async inspectMember(name) {
    await this.byTestId(`node-${name}`).click();
    await this.byTestId("selection").getByText(name).first().waitFor();
  }

  /** The toolbar's button that opens and closes the Go editor. */
  goButton() {
    return this.page.locator("[data-act=go-editor]");
  }

  async openGoEditor() {
    await this.goButton().click();
    await this.byTestId("program").waitFor();
  }

  /** Goes to one of the header's tabs by its position, whatever the language. */
  async goToTab(index) {
    const link = this.page.locator(".header nav a").nth(index);
    if (!(await link.getAttribute("aria-current"))) await link.click();
    await link.and(this.page.locator("[aria-current]")).waitFor();
  }

  openPlayground() {
    return this.goToTab(1);
  }

  openLessons() {
    return this.goToTab(2);
  }

  mainButton() {
    return this.byTestId("player-button");
  }

  atStep(number) {
    return this.page.locator(`.player [data-testid="step-${number}"][aria-current]`).waitFor();
  }

  /** Presses the main button until the step is finished. `beforeRun` is called before each command. */
  async finishStep(beforeRun = async () => {}) {
    await this.mainButton().waitFor();
    const state = () =>
      this.page.evaluate(async () => {
        const button = () => document.getElementById("tour-button");
        do {
          if (button().dataset.playing === "true") button().click();
          await new Promise(requestAnimationFrame);
          await new Promise(requestAnimationFrame);
        } while (button().dataset.playing === "true");
        return button().dataset.finished;
      });
    for (let presses = 0; (await state()) !== "true"; presses += 1) {
      if (presses > 20) throw new Error("the step does not finish");
      await beforeRun();
      await this.page.evaluate(() => document.querySelector("#tour-button[data-finished=false]")?.click());
    }
  }

  prompt() {
    return this.page.getByRole("textbox", { name: this.names.command, exact: true });
  }

  /** Waits until an item of the health list reads as wanted, and returns it. */
  async health(item, wanted = /./, patience = PATIENCE) {
    const text = this.byTestId(`health-${item}`);
    let last = "";
    await this.until(async () => {
      last = (await text.innerText()).trim();
      return wanted.test(last);
    }, () => `health ${item} is "${last}", not ${wanted}`, patience);
    return last;
  }

  /** Looks again and again; time in the page goes on meanwhile. */
  async until(look, complaint, patience = PATIENCE) {
    const end = Date.now() + patience;
    while (!(await look())) {
      assert.ok(Date.now() < end, typeof complaint === "function" ? complaint() : complaint);
      await this.page.waitForTimeout(25);
    }
  }

  /** Returns the state of the prompt's shell: idle, running, holding or reading. */
  async shellState() {
    return this.page.evaluate(async () => {
      const has = (selector) => document.querySelector(selector) !== null;
      if (has(".console :is(.console__reading, .editor)")) return "reading";
      // An entry renders after the console, and has its waiting row until then. A stalled job keeps its row.
      if ((has(".console .waiting") && !has(".job__stop, [data-act=stop-job]")) || has("#shell-panel[data-running]")) return "running";
      // The playground's prompt is idle beside a job.
      const { shell } = document.querySelector(".composer").dataset;
      const hasJob = has(`[data-testid="shell-${shell}"] + .job__stop, [data-occupies="${shell}"]`);
      if (!hasJob || has(".console[data-usage=playground]")) return "idle";
      return (await (await window.etcdscopeReady).output(shell))?.status === "holding" ? "holding" : "running";
    });
  }

  /** The lines of the chosen shell's transcript as [kind, text]. */
  async transcript() {
    return this.page.getByRole("log").locator("[data-kind]:not(button)").evaluateAll((rows) =>
      rows.map((row) => {
        // "Show more" stands beside the text, not in it.
        const text = row.querySelector(".text").cloneNode(true);
        for (const it of text.querySelectorAll("button")) it.remove();
        return [row.dataset.kind, text.textContent];
      }),
    );
  }

  /** Lines after the last command of the chosen shell, by kind. */
  async lastAnswer() {
    const lines = await this.transcript();
    const at = lines.findLastIndex(([kind]) => kind === "command");
    const of = (kind) => lines.slice(at + 1).filter(([it]) => it === kind).map(([, text]) => text);
    return { command: lines[at]?.[1], out: of("out"), err: of("err"), all: lines.slice(at + 1) };
  }

  /** Where a command waits because time stands still: lets time run until its answer. */
  async runOn() {
    const button = this.byTestId("run-on");
    if (await button.count()) await button.first().click();
  }

  /** Types a line and presses Enter; waits until it has ended, or holds. Where time stands still,
   *  it runs until then. */
  async type(line) {
    // A long transcript shows only its end, so rows are marked rather than counted.
    const fresh = this.page.getByRole("log").locator('[data-kind="command"]:not([data-seen])');
    await fresh.evaluateAll((rows) => rows.forEach((row) => row.setAttribute("data-seen", "")));
    await this.prompt().focus();
    // Each key press renders the prompt, so only the last character is a real one.
    const characters = [...line];
    const typed = characters.splice(/[\n\t]/.test(line) ? 0 : -1);
    if (characters.length) await this.page.keyboard.insertText(characters.join(""));
    await this.page.keyboard.type(typed.join(""));
    await this.page.keyboard.press("Enter");
    await this.until(async () => {
      if ((await fresh.count()) > 0) return true;
      // It may wait behind another, for which time stands still as well.
      await this.runOn();
      return false;
    }, `"${line}" was not taken`);
    let state;
    await this.until(async () => {
      state = await this.shellState();
      if (state === "running") await this.runOn();
      // Yew may yield to the browser after it has updated the prompt, but before the output.
      return state !== "running" && !(await this.page.locator("#shell-panel[data-running]").count());
    }, () => `"${line}" did not end: ${state}`);
    return { ...(await this.lastAnswer()), state };
  }

  /** Pastes as the browser does: an event with the text, which the page may take. */
  async paste(text) {
    await this.prompt().focus();
    await this.page.evaluate((text) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData("text/plain", text);
      const event = new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true });
      const field = document.activeElement;
      if (field.dispatchEvent(event)) document.execCommand("insertText", false, text);
    }, text);
  }

  async commands() {
    return (await this.transcript()).filter(([kind]) => kind === "command").length;
  }

  /** Types a line that must print exactly these lines and nothing on stderr. */
  async types(line, ...expected) {
    const { out, err } = await this.type(line);
    assert.deepEqual({ out, err }, { out: expected, err: [] }, line);
  }

  /** What is said above the panels of a visit from elsewhere; another one speaks of a kept visit. */
  notice() {
    return this.page.locator(".notice-bar:not([data-testid], .not-etcd)");
  }

  async chooseShell(name) {
    await this.byTestId(`shell-${name}`).click();
    await this.page.locator(`.composer[data-shell="${name}"]`).waitFor();
  }

  /** The buttons that choose a shell. A single idle shell has none. */
  shellChips() {
    return this.page.locator('button[data-testid^="shell-"]');
  }

  chosenShell() {
    return this.page.locator(".composer").getAttribute("data-shell");
  }

  async newShell() {
    const before = await this.chosenShell();
    await this.chooseFromMenu(this.names.newShell);
    await this.until(async () => (await this.chosenShell()) !== before, "no new shell");
    return this.chosenShell();
  }

  async endpoints() {
    const options = this.byTestId("endpoint").locator("option");
    return options.evaluateAll((all) => all.map((it) => it.value));
  }

  async chooseEndpoint(value) {
    await this.byTestId("endpoint").selectOption(value);
  }

  /** The page's door for programs. */
  exec(line, options = {}) {
    return api(this.page).exec(line, options);
  }

  state() {
    return api(this.page).state();
  }

  hash() {
    assertReplayTest();
    return api(this.page).hash();
  }

  advance(ms) {
    return api(this.page).advance(ms);
  }

  /** Lets virtual time stand still, so that what a visit sees does not depend on the machine. */
  async pause() {
    // What was asked just now shows with the next frame.
    await this.page.evaluate(() => new Promise((done) => {
      requestAnimationFrame(() => requestAnimationFrame(done));
    }));
    if (await this.button(this.names.pause).count()) await this.button(this.names.pause).click();
    // Commands and faults wait only while stepping.
    await api(this.page).exec("sim pause");
    await this.button(this.names.play).waitFor();
  }

  /** Lets the page draw frames for `ms` milliseconds, before a check that something did not happen.
   *  A slow frame counts as 50 ms at most, so a stalled page cannot make the check pass vacuously. */
  keepDrawing(ms) {
    return this.page.evaluate(async (left) => {
      for (let last = await new Promise(requestAnimationFrame); left > 0; ) {
        const now = await new Promise(requestAnimationFrame);
        left -= Math.min(now - last, 50);
        last = now;
      }
    }, ms);
  }

  /** Ends the visit: nothing may have gone wrong on the way. */
  async leave() {
    await this.page.waitForTimeout(50);
    await reportIllegibleText(this.page);
    const troubles = this.troubles.slice();
    await this.context.close();
    assert.deepEqual(troubles, []);
  }
}
