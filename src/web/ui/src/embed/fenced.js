// Finds a page's ordinary code blocks, and wraps those that should run in <etcd-scope>.

/** `etcdctl` where a command can begin, or a line that prepares for it. */
const COMMAND =
  /(^|[$#%>❯➜~|(;&]|\b(do|sudo|time|exec .*)|\w=\S*) *(\S*\/)?etcdctl |^(.*[$%] )? *(sim |sleep \d|(export )?(ETCDCTL_|ENDPOINT)\w*=)/m;
const SHELL_LANGUAGE = /^(|(ba|z)?sh|shell.*|sh-session|console|terminal|(plain)?text|txt|fallback)$/;
/** A block's first line can hold its options, because generators disagree on attributes after a fence. */
const OPTIONS = /^\s*#\s*etcdscope:(.*)\n?/;

/** Removes the first characters of highlighted code. @param {Element} code @param {number} count */
function removeStart(code, count) {
  const walker = document.createTreeWalker(code, NodeFilter.SHOW_TEXT);
  while (count > 0 && walker.nextNode()) {
    const text = /** @type {Text} */ (walker.currentNode);
    const { length } = text;
    text.deleteData(0, count);
    count -= length;
  }
}

/** Text that the reader has edited, or that has lost its options line, is not judged again. */
const seen = new WeakSet();

/** @param {URLSearchParams} settings The query of the script's URL. */
export function upgradeFencedBlocks(settings) {
  const [languages, selector] = [settings.get("languages"), settings.get("selector")];
  for (const code of document.querySelectorAll("pre > code")) {
    if (seen.has(code) || code.closest("etcd-scope")) continue;
    seen.add(code);
    const text = code.textContent ?? "";
    const language = /language-(\S+)/.exec(code.closest("[class*=language-]")?.className ?? "")?.[1] ?? "";
    const [line, options = ""] = OPTIONS.exec(text) ?? [];
    const isChosen =
      line ||
      languages?.split(",").includes(language) ||
      (selector && code.closest(selector)) ||
      (settings.has("auto") && SHELL_LANGUAGE.test(language) && COMMAND.test(text));
    removeStart(code, line?.length ?? 0);
    if (!isChosen || options.trim() === "off") continue;
    const block = document.createElement("etcd-scope");
    for (const [, name, quoted, value] of options.matchAll(/([a-z]+)(?:=(?:"(.*?)"|(\S*)))?/g)) {
      // A code block can come from a reader's comment, so it must not set attributes such as `onclick`.
      if (/^(view|height|readonly|run|clock|world|members|lesson|goto|figure|theme|lang)$/.test(name))
        block.setAttribute(name, quoted ?? value ?? "");
      else block.dataset.unknown = name;
    }
    const outer = /** @type {Element} */ (code.closest("div.highlight") ?? code.parentElement);
    const place = new Text();
    outer.replaceWith(place);
    block.append(outer);
    place.replaceWith(block);
  }
}
