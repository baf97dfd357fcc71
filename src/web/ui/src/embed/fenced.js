// Finds a page's ordinary code blocks, and puts an <etcd-scope> after those that should run. The code
// stays where it is, so that the site's style sheets and scripts still find it.

import { boxOf, findCode, languageOf, textOf } from "./code-box.js";
import { takeOptionsLine } from "./options-line.js";

/** `etcdctl` where a command can begin, or a line that prepares for it. */
const COMMAND =
  /(^|[$#%>❯➜~|(;&]|\b(do|sudo|time|exec .*)|\w=\S*) *(\S*\/)?etcdctl |^(.*[$%] )? *(sim |sleep \d|(export )?(ETCDCTL_|ENDPOINT)\w*=)/m;
const SHELL_LANGUAGE = /^(|(ba|z)?sh|shell.*|sh-session|console|terminal|(plain)?text|txt|fallback|default)$/;
/** Some sites label every block as Go, even commands. */
const COMMAND_IN_GO = /^(\$ |\.\/)?etcdctl /m;
/** What `go_blocks::is_source` in the article crate accepts, after any comments. */
const GO_SOURCE =
  /^(\s|(\/\/.*|\.{3})\n)*((package|import|func|var|const|type|defer|if|for|switch|select) |(go )?[\w.]+\(|(?!\/\/)\S.* :?= )/;
/** What it accepts without a language, besides declarations with a function. */
const DISTINCTLY_GO = /^(\s|\/\/.*\n)*[a-z_]([\w.]*\.[A-Z]\w*\(|.*( :|err )= |o func\()/;

/** @param {string} language @param {string} text */
function looksRunnable(language, text) {
  const isGo = /^go(lang)?$/.test(language);
  if (!isGo && !SHELL_LANGUAGE.test(language)) return false;
  if ((isGo ? COMMAND_IN_GO : COMMAND).test(text)) return true;
  const isUnlabeledGo = !language && (DISTINCTLY_GO.test(text) || (GO_SOURCE.test(text) && /^func /m.test(text)));
  const runsGo = isGo ? GO_SOURCE.test(text) : isUnlabeledGo || /^(.*[$%] )?go run |^package main$/m.test(text);
  return runsGo && findCode(document).some((code) => code.textContent?.includes("clientv3"));
}

/** Text that the reader has edited is not judged again. */
const seen = new WeakSet();

/** @param {URLSearchParams} settings The query of the script's URL. */
export function upgradeFencedBlocks(settings) {
  const [languages, selector] = [settings.get("languages"), settings.get("selector")];
  // A router may replace the code alone, or restore a page from its cache without the buttons' handlers.
  for (const block of document.querySelectorAll("etcd-scope[data-fenced]"))
    if (!(/** @type {import("./etcd-scope.js").Block} */ (block).box?.isConnected)) block.remove();
  for (const code of findCode(document)) {
    if (seen.has(code) || code.closest("etcd-scope")) continue;
    seen.add(code);
    const line = takeOptionsLine(code);
    const [text, language, options] = [textOf(code), languageOf(code), line?.replace(/.*?:/, "") ?? ""];
    const isChosen =
      line ||
      languages?.split(",").includes(language) ||
      (selector && code.closest(selector)) ||
      (settings.has("auto") && looksRunnable(language, text));
    if (!isChosen || /(^|\s)off(\s|$)/.test(options.replace(/".*?"/g, ""))) continue;
    const block = /** @type {import("./etcd-scope.js").Block} */ (document.createElement("etcd-scope"));
    for (const [, name, quoted, value] of options.matchAll(/([a-z]+)(?:=(?:"(.*?)"|(\S*)))?/g)) {
      // A code block can come from a reader's comment, so it must not set attributes such as `onclick`.
      if (/^(view|height|readonly|run|wait|clock|world|members|lesson|goto|figure|theme|lang)$/.test(name))
        block.setAttribute(name, quoted ?? value ?? "");
      else block.dataset.unknown = name;
    }
    block.dataset.fenced = "";
    block.box = boxOf(code);
    if (text.trim() || !block.matches("[lesson], [figure]")) block.code = code;
    block.box.after(block);
  }
}
