// Holds the user's input while the app has not started or is paused, and then performs it in order.
// Text fields stay editable meanwhile. Commands that have not run yet survive a reload.

import { keyName } from "../keys.js";
import { notice } from "./notice.js";

/**
 * @typedef {HTMLInputElement | HTMLTextAreaElement} Field
 * @typedef {object} Action
 * @property {Element} target
 * @property {Event} event A copy of the user's event.
 * @property {string} [text] The value that the target had.
 * @property {string} [inserts] For Enter or a paste at a prompt, the text that the browser would insert.
 * @typedef {object} RunningApp
 * @property {() => Promise<unknown>} settled Resolves when the app shows the screen that the URL names.
 * @property {(element: Element) => Element | null} findAgain Finds the successor of a removed element.
 */

const PROMPT = ".prompt textarea";
const CONTROLS = "button, summary, a, label, input, select, [role=button], [role=tab]";
const TEXT_FIELDS = "textarea, select, input:not([type=checkbox], [type=radio], [type=file])";
/** Pasted text that the app would insert unchanged. */
const PLAIN_COMMAND = /^etcdctl (put|get|del|watch)( [\w/][\w./:-]*)+ *$/;
const UNSENT_KEY = "etcdscope.unsent";
/** By then, a command has started, and is part of the session. */
const SAVE_DELAY_MS = 400;

/** @type {Action[]} */
const held = [];
/** @type {RunningApp | undefined} */
let runningApp;
/** @type {{field: Field | null, text: string} | undefined} */
let pause;
let [isDispatching, isDraining] = [false, false];
/** The last command, until the saved session contains it. @type {Action | undefined} */
let unsaved;
let onHold = () => {};
let lastFocused = document.activeElement;
addEventListener("focusin", () => (lastFocused = document.activeElement), true);

const findPrompt = () => /** @type {Field | null} */ (document.getElementById("command"));
const nextTask = (ms = 0) => new Promise((resolve) => setTimeout(resolve, ms));
const isPartial = () => "partial" in document.documentElement.dataset;
const enterKey = () => new KeyboardEvent("keydown", { key: "Enter", bubbles: true, cancelable: true });
/** @param {Action} action */
const isEdit = (action) => action.event.type === "input";
/** @param {Element} left @param {Element} right */
const isSameField = (left, right) => left === right || (left.id !== "" && left.id === right.id);
/** @param {Element} element */
const locate = (element) => (element.isConnected ? element : runningApp?.findAgain(element));
/** @param {Element | null | undefined} field @param {string} text */
const setText = (field, text) => field && "value" in field && field.value !== text && (field.value = text);
const unsentActions = () =>
  [...new Set([...(unsaved && pause ? [unsaved] : []), ...held])].filter((action) => action.inserts);

function updateNotice() {
  const lines = unsentActions()
    .map(({ text, inserts }) => `${text}${inserts}`.trim())
    .filter(Boolean);
  notice.show(Boolean(pause) || (!runningApp && !held.every(isEdit)), lines);
}

/** Puts back what the user has typed, in case the app has replaced it. */
function showEdits() {
  for (const { target, text = "" } of held.filter(isEdit)) setText(locate(target), text);
}

/** @param {Action} action */
function hold(action) {
  const edit = held.findIndex((other) => isEdit(other) && isSameField(other.target, action.target));
  if (edit >= 0 && (isEdit(action) || action.inserts !== undefined)) held.splice(edit, 1);
  held.push(action);
  onHold();
  if (action.inserts !== undefined) setText(action.target, "");
  updateNotice();
  drain();
}

/** @param {Element} target @param {string} text */
const holdEdit = (target, text) => hold({ target, text, event: new InputEvent("input", { bubbles: true }) });

function saveSession() {
  if (pause || !isPartial()) return;
  document.dispatchEvent(new Event("etcdscope-save"));
  if (!pause) unsaved = undefined;
}

async function drain() {
  if (isDraining || !runningApp) return;
  isDraining = true;
  while (held.length) {
    await runningApp.settled();
    saveSession();
    if (!pause) await perform(held[0]);
    // The app renders between the actions, as it would have between the user's events.
    await nextTask();
  }
  isDraining = false;
  updateNotice();
}

/** @param {Action} action */
async function perform(action) {
  const { event, text, inserts } = action;
  const target = locate(action.target);
  action.target.removeAttribute("aria-busy");
  if (target && text !== undefined) setText(target, text);
  if (target instanceof HTMLElement && text !== undefined && document.activeElement === document.body)
    target.focus({ preventScroll: true });
  if (pause) return;
  isDispatching = true;
  (target ?? (event.type === "keydown" && text === undefined ? document.body : null))?.dispatchEvent(event);
  isDispatching = false;
  if (pause && inserts !== undefined) setText(target, "");
  showEdits();
  while (pause) await runningApp?.settled();
  if (held[0] === action) held.shift();
  if (inserts === undefined) return;
  if (event.defaultPrevented) {
    unsaved = action;
    return void setTimeout(() => unsaved === action && saveSession(), SAVE_DELAY_MS);
  }
  // The app left the event to the browser, as it does for Enter in a here-document.
  const next = held.find((other) => other.text !== undefined && isSameField(other.target, action.target));
  if (next) next.text = text + inserts + next.text;
  else holdEdit(action.target, text + inserts);
  showEdits();
}

/** @param {string} text */
const pasteEvent = (text) =>
  Object.assign(new Event("paste", { bubbles: true, cancelable: true }), { clipboardData: { getData: () => text } });
/** @param {Event} event @returns {Event} */
const copyEvent = (event) => Reflect.construct(event.constructor, [event.type, event]);

/** Returns the action for an event that gives a prompt's text to the app. @param {Event} event @param {Element} element @returns {Action | undefined} */
function promptAction(event, element) {
  const isRunButton = event.type === "click" && element.closest(".prompt__run");
  const target = isRunButton ? element.closest(".prompt")?.querySelector("textarea") : element;
  if (!(target instanceof HTMLTextAreaElement && target.matches(PROMPT)) || Reflect.get(event, "isComposing")) return;
  const text = target.value;
  const key = event instanceof KeyboardEvent && (event.ctrlKey || event.metaKey ? "^" : "") + keyName(event);
  if (isRunButton || key === "Enter") return { target, text, event: enterKey(), inserts: "\n" };
  const pasted =
    event instanceof ClipboardEvent
      ? event.clipboardData?.getData("text/plain")
      : event.type === "beforeinput" && Reflect.get(event, "data");
  const isAllSelected = target.selectionEnd - target.selectionStart === text.length;
  const mayNeedPreview =
    pasted && (pasted.includes("\n") || (event.type === "paste" && isAllSelected && !PLAIN_COMMAND.test(pasted)));
  return mayNeedPreview ? pasteAction(target, pasted) : undefined;
}

/**
 * A held paste goes to the end of the text, so it takes along whatever follows the selection.
 * @param {HTMLTextAreaElement} target @param {string} pasted @returns {Action}
 */
function pasteAction(target, pasted) {
  const { value, selectionStart, selectionEnd } = target;
  const after = value.slice(selectionEnd);
  // The app drops the line breaks around a single line.
  const line = pasted.replace(/^[\r\n]+/, "").trimEnd();
  const inserts = (after && !line.includes("\n") ? pasted.replace(/[\r\n]/g, "") : pasted) + after;
  return { target, text: value.slice(0, selectionStart), event: pasteEvent(inserts), inserts };
}

/** @param {KeyboardEvent} event @param {Element} target */
function holdKey(event, target) {
  const [key, { ctrlKey, metaKey }] = [keyName(event), event];
  const typing = held.findLast((action) => action.text !== undefined);
  const field = typing?.target ?? lastFocused;
  // The prerendered prompt is gone, and the app has not rendered its own yet.
  if (target === document.body && field?.matches(PROMPT) && !ctrlKey && !metaKey) {
    const text = (typing && isEdit(typing) && typing.text) || "";
    if (key === "Enter") hold({ target: field, text, event: enterKey(), inserts: "\n" });
    else if (key.length === 1 || key === "Backspace")
      holdEdit(field, key.length === 1 ? text + key : text.slice(0, -1));
    return event.preventDefault();
  }
  if (target.matches(PROMPT) && isPromptShortcut(event)) event.preventDefault();
  const isNative = target.matches(TEXT_FIELDS)
    ? !(
        /^(Escape|Page.*)$/.test(key) ||
        (key === "Enter" && (ctrlKey || metaKey || target.matches("input"))) ||
        (ctrlKey && /^[cdl]$/.test(key))
      )
    : /^(Tab|Shift|Control|Alt|Meta)$/.test(key) ||
      (/^(Enter| )$/.test(key) && target.matches("button, summary, a, input"));
  if (!isNative && !event.repeat) hold({ target, event: copyEvent(event) });
}

/** @param {KeyboardEvent} event */
const isPromptShortcut = ({ key, ctrlKey, shiftKey, target }) =>
  ctrlKey ? /^[dl]$/.test(key) : key === "Tab" && !shiftKey && Reflect.get(target ?? {}, "value");

/** @param {Event} event @param {Element} element */
function holdClick(event, element) {
  if (element.closest(`${TEXT_FIELDS}, a[href]:not([data-route])`)) return;
  const target = element.closest(CONTROLS) ?? (getComputedStyle(element).cursor === "pointer" ? element : null);
  if (!target) return getSelection()?.isCollapsed && element.closest(".terminal") && findPrompt()?.focus();
  event.preventDefault();
  // An impatient second click must not skip the step that the first one starts.
  if (target.hasAttribute("aria-busy")) return;
  target.setAttribute("aria-busy", "true");
  hold({ target, event: copyEvent(event) });
}

/**
 * The app replaces the prerendered prompt a moment before it focuses its own. This sends a character
 * that is typed in between to the new prompt.
 * @param {Event} event
 */
function refocusReplacedPrompt(event) {
  const isCharacter = event instanceof KeyboardEvent && /^\S$/.test(event.key);
  if (isCharacter && event.target === document.body && lastFocused?.matches(`[data-prerendered] ${PROMPT}`))
    findPrompt()?.focus({ preventScroll: true });
}

/** @param {Event} event */
function onUserEvent(event) {
  const { target, type } = event;
  const isHolding = !runningApp || pause || (held.length > 0 && event.isTrusted);
  if (!isHolding) refocusReplacedPrompt(event);
  if (
    isDispatching ||
    !(isHolding || isPartial()) ||
    !(target instanceof Element) ||
    // An editor works without the app, and reports its text when the app can take it.
    target.shadowRoot ||
    target.closest(".boot-wait, .boot")
  )
    return;
  if (type !== "input" && type !== "change") showEdits();
  // These are held even while a partial module runs, because it could pause before it has read the text.
  const action = promptAction(event, target);
  if (!action && !isHolding) return void (type === "click" && event.isTrusted && saveSession());
  event.stopImmediatePropagation();
  if (action || type === "submit") {
    event.preventDefault();
    hold(action ?? { target, event: copyEvent(event) });
  } else if (type === "input" || (type === "change" && !target.matches(PROMPT))) {
    hold({
      target,
      event: copyEvent(event),
      text: target.matches(TEXT_FIELDS) ? Reflect.get(target, "value") : undefined,
    });
  } else if (event instanceof KeyboardEvent) holdKey(event, target);
  else if (type === "click") holdClick(event, target);
}

for (const type of ["click", "keydown", "beforeinput", "input", "change", "paste", "submit"])
  addEventListener(type, onUserEvent, true);
for (const type of ["pointermove", "pointerover", "pointerout", "mouseover", "mouseout", "wheel"]) {
  addEventListener(type, (event) => pause && event.stopImmediatePropagation(), true);
}

/** Carries the unsent commands over a reload. Iframes share their storage, so they don't. */
function keepAcrossReload() {
  const [target, [navigation]] = [findPrompt(), performance.getEntriesByType("navigation")];
  if (!target || window !== parent) return;
  const stored = JSON.parse(sessionStorage.getItem(UNSENT_KEY) ?? "[]");
  sessionStorage.removeItem(UNSENT_KEY);
  for (const { text, inserts } of Reflect.get(navigation ?? {}, "type") === "reload" ? stored : []) {
    if (inserts) hold({ target, text, inserts, event: inserts === "\n" ? enterKey() : pasteEvent(inserts) });
    else holdEdit(target, text);
  }
  showEdits();
  addEventListener("pagehide", () => {
    const actions = [...unsentActions(), ...held.filter((action) => isEdit(action) && action.target.matches(PROMPT))];
    if (actions.length) sessionStorage.setItem(UNSENT_KEY, JSON.stringify(actions, ["text", "inserts"]));
  });
}

export const input = {
  /** Resolves when the user first does something that needs the app. */
  firstAction: new Promise((resolve) => (onHold = () => resolve(undefined))),

  /** Call this once the prerendered screen is shown. */
  restoreUnsent() {
    try {
      keepAcrossReload();
    } catch {
      // Storage is blocked.
    }
  },

  /** @param {RunningApp} app */
  release(app) {
    runningApp = app;
    updateNotice();
    drain();
  },

  /** Previews need the complete module, so the prompt reports any text that was typed before it arrived. */
  async onComplete() {
    await nextTask();
    const prompt = findPrompt();
    if (prompt?.value) prompt.dispatchEvent(new KeyboardEvent("keyup", { bubbles: true }));
  },

  /** Returns the text that the app has not received. */
  unsentText: () => held.map(({ text = "", inserts = "" }) => text + inserts).join(""),

  onPause() {
    const field = findPrompt();
    pause = { field, text: field?.value ?? "" };
    updateNotice();
  },

  /** The interrupted code finds the prompt as it left it. @param {() => void} resume */
  aroundResume(resume) {
    if (!pause) return resume();
    const { field, text } = pause;
    const shown = field?.value ?? "";
    setText(field, text);
    pause = undefined;
    resume();
    if (field?.value === text) setText(field, shown);
    showEdits();
    updateNotice();
  },

  /** Keeps what the browser removes from an event once it has been dispatched. @param {Event} event */
  onLateEvent(event) {
    const [path, { target }] = [event.composedPath(), event];
    if (Object.hasOwn(event, "composedPath")) return;
    event.composedPath = () => path;
    for (const name of ["clipboardData", "dataTransfer"]) {
      const [source, value] = [Reflect.get(event, name), new DataTransfer()];
      if (!(source instanceof DataTransfer)) continue;
      value.setData("text/plain", source.getData("text/plain"));
      for (const file of source.files) value.items.add(file);
      Object.defineProperty(event, name, { value });
    }
    // The app can no longer prevent these default actions itself.
    const leavesPage =
      event.type === "submit" ||
      (event.type === "click" && target instanceof Element && target.closest("a[data-route]"));
    const isShortcut =
      event instanceof KeyboardEvent &&
      target === findPrompt() &&
      (isPromptShortcut(event) || (event.ctrlKey && event.key === "r"));
    if (leavesPage || (isShortcut && event.isTrusted)) event.preventDefault();
  },
};
