// Turns a block, as its author wrote it and its reader edited it, into text for the app to run.

/** @typedef {import("./etcd-scope.js").Block} Block */
/** @typedef {{text: string, isHidden?: boolean, isInterrupted?: boolean}} Segment */

/** Returns a block's code without the line numbers that some highlighters put into it. @param {Element} code */
function textOf(code) {
  const copy = /** @type {Element} */ (code.cloneNode(true));
  const copies = copy.querySelectorAll("*");
  for (const [index, element] of code.querySelectorAll("*").entries()) {
    const { userSelect, webkitUserSelect } = element instanceof HTMLElement ? element.style : getComputedStyle(element);
    const isNumber = element.matches(".ln, .linenos") || [userSelect, webkitUserSelect].includes("none");
    if (isNumber && /^\s*\d+\s*$/.test(element.textContent ?? "")) copies[index].remove();
    if (element.localName === "br") copies[index].replaceWith("\n");
  }
  return copy.textContent ?? "";
}

/** @param {Block} block */
function withPrompts(block) {
  const original = block.original?.textContent ?? "";
  const prompt = /^\d*(.*?[$%#❯] )etcdctl /m.exec(original)?.[1] ?? "";
  const hasPrompts = !/^\d*etcdctl /m.test(original);
  // In a transcript, a line without a prompt is sample output, unless the reader has typed it.
  const isOriginal = (/** @type {string} */ line) =>
    original.split("\n").some((other) => other.replace(/^\s*\d+/, "") === line);
  return textOf(block.code ?? block).replace(
    /(?<!\\\n)^(etcd\w+|sim|sleep) .*/gm,
    (line) => (hasPrompts && !isOriginal(line) ? prompt : "") + line,
  );
}

/** Removes the `&` after a watch, so that its events appear below its own block, unless the post uses job control.
    @param {string} text */
function withoutWatchJobs(text) {
  const usesJobs = [...document.querySelectorAll("etcd-scope")].some(({ textContent }) =>
    /\$!|\b(p?kill|killall|jobs|fg)\b/.test((textContent ?? "").replace(/sim kill|\/jobs/g, "")),
  );
  return usesJobs ? text : text.replace(/^((?:.*?[$%#❯] )?etcdctl (?:-\S+ )*watch [^&;|>\n]*?) *& *$/gm, "$1");
}

/** @param {string} transcript @returns {Segment[]} */
const splitAtInterrupts = (transcript) =>
  transcript.split(/^\^C/m).map((text, index, all) => ({ text, isInterrupted: index + 1 < all.length }));

/** The app would act on `docker stop etcd2`, but skips a bare `docker` and its output. @param {string} text */
const withoutContainerActions = (text) =>
  text.replace(
    /^((?:.*?[$%#❯] )?)(sudo )?(docker|podman|nerdctl)\b(?!.* exec ).* (stop|kill|(re)?start|(un)?pause) .*/gm,
    "$1docker",
  );

/** The `run` attribute takes the place of the first command that controls a real server, or else comes first.
    @param {Block} block @returns {Segment[]} */
export function segmentsOf(block) {
  const [text, hidden] = [withoutWatchJobs(withPrompts(block)), block.getAttribute("run")];
  if (!hidden) return splitAtInterrupts(text);
  const at = Math.max(
    text.search(/^(.*?[$%#❯] )?(sudo )?(docker|podman|systemctl|p?kill|iptables)\b(?!.*etcdctl)/m),
    0,
  );
  return [
    ...(at ? splitAtInterrupts(text.slice(0, at)) : []),
    { text: hidden, isHidden: true },
    ...splitAtInterrupts(withoutContainerActions(text.slice(at))),
  ];
}

/** Returns the paragraph or list item's text directly above a block, on one line. @param {Element} block @returns {string} */
export function proseAbove(block) {
  let text = "";
  for (let node = block.previousSibling; node; node = node.previousSibling) {
    if (node instanceof Element && !getComputedStyle(node).display.startsWith("inline")) {
      return (text.trim() || (node.localName === "p" && node.textContent) || "").replace(/\s+/g, " ");
    }
    if (!(node instanceof Comment)) text = node.textContent + text;
  }
  // Themes wrap code blocks in further elements.
  return (
    text.trim().replace(/\s+/g, " ") ||
    (block.parentElement?.matches("div, figure") ? proseAbove(block.parentElement) : "")
  );
}
