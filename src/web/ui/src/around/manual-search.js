// Searches the manual's sections in the browser. scripts/site/generator/src/site/manual.rs writes the index.

import { keyName } from "../keys.js";

/** @typedef {[url: string, page: string, heading: string, text: string]} Section */

const MAX_RESULTS = 8;
const QUESTION_WORDS =
  /^(a|an|and|are|can|do|does|for|how|i|in|is|it|my|of|on|the|to|what|where|which|with|this|能用|用吗|怎么办|怎么|哪里|让|怎样|如何|什么|可以|我|的|吗|在|是|把|能|了)$/;

/** Returns the stems of a query's words. Chinese has no spaces, so the browser finds the words. @param {string} query */
function stemsOf(query) {
  const words = [...new Intl.Segmenter("zh", { granularity: "word" }).segment(query.toLowerCase())].filter(
    ({ segment }) => /[\p{L}\p{N}]/u.test(segment),
  );
  const kept = words.filter(({ segment }) => !QUESTION_WORDS.test(segment));
  // The browser splits words that it doesn't know, such as 宕机, into characters that would match anywhere.
  const terms = kept.flatMap(({ segment, index }) =>
    /^\p{sc=Han}$/u.test(segment) && kept.length > 1
      ? [query.slice(Math.max(index - 1, 0), index + 1), query.slice(index, index + 2)].filter(
          (pair) => /^\p{sc=Han}{2}$/u.test(pair) && !QUESTION_WORDS.test(pair),
        )
      : [segment],
  );
  return [...new Set(terms.map((word) => word.replace(/(?<=\w{4})(ing|ed|es|e|s)$/, "")))];
}

/** @param {string} stem */
const sourceOf = (stem) => (/^\w/.test(stem) ? "\\b" : "") + stem.replace(/[^\p{L}\p{N}]/gu, ".");

/** Ranks with BM25. A word in a heading counts several times, and the guides, which come first, beat the pages for developers.
    @param {Section[]} sections @param {string[]} stems */
function rank(sections, stems) {
  const results = sections.map((section) => ({ section, score: 0, at: 0, rarity: 0 }));
  const averageLength = sections.reduce((sum, section) => sum + section[3].length, 0) / sections.length;
  for (const stem of stems) {
    const pattern = new RegExp(sourceOf(stem), "gi");
    const count = (/** @type {string} */ text) => text.match(pattern)?.length ?? 0;
    const weights = sections.map(
      ([, page, heading, text]) =>
        count(page) + 8 * count(heading) + count(text) / (0.4 + (0.6 * text.length) / averageLength),
    );
    const rarity = Math.log(1 + sections.length / (weights.filter(Boolean).length || 1));
    for (const [index, result] of results.entries()) {
      result.score += ((1 - (0.3 * index) / sections.length) * rarity * weights[index]) / (weights[index] + 1.5);
      const at = result.section[3].search(pattern);
      if (at >= 0 && rarity > result.rarity) Object.assign(result, { at, rarity });
    }
  }
  return results
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score)
    .slice(0, MAX_RESULTS);
}

/** @param {{section: Section, at: number}} result @param {string[]} stems */
function renderResult({ section: [href, page, heading, text], at }, stems) {
  const item = document.createElement("li");
  const excerpt = at > 120 ? `…${text.slice(at - 50, at + 110).replace(/^\w+\W? /, "")}` : text.slice(0, 160);
  const parts = (text.endsWith(excerpt.slice(1)) ? excerpt : `${excerpt}…`).split(
    new RegExp(`(${stems.map(sourceOf).join("|")})`, "i"),
  );
  const marked = parts.map((textContent, index) =>
    index % 2 ? Object.assign(document.createElement("b"), { textContent }) : textContent,
  );
  item.append(
    Object.assign(document.createElement("a"), { href, textContent: page === heading ? page : `${page} › ${heading}` }),
    ...marked,
  );
  return item;
}

/** @param {Element} box */
export function enableSearch(box) {
  const [input, status, list] = /** @type {[HTMLInputElement, Element, Element]} */ ([...box.children]);
  const { lang } = document.documentElement;
  const [noResults, failed] =
    lang === "zh"
      ? ["没有找到。部分页面只有英文版，可以试试英文关键词。", "无法加载搜索索引，请检查网络连接。"]
      : ["No results.", "Couldn't load the search index. Check your connection."];
  /** @type {Promise<unknown> | undefined} */
  let loading;
  const search = async () => {
    loading ??= new Promise((onload, onerror) =>
      document.head.append(
        Object.assign(document.createElement("script"), { src: `search.${lang}.js`, onload, onerror }),
      ),
    );
    await loading.catch(() => (loading = undefined));
    const stems = stemsOf(input.value);
    list.replaceChildren(
      ...rank(Reflect.get(globalThis, "manualIndex") ?? [], stems).map((result) => renderResult(result, stems)),
    );
    status.textContent = !loading ? failed : stems.length && !list.children.length ? noResults : "";
  };
  input.oninput = input.onfocus = search;
  // A result may be on this page, below the list.
  addEventListener("click", ({ target }) => target !== input && setTimeout(() => list.replaceChildren()));
  input.onkeydown = (event) =>
    void (keyName(event) === "Enter" && search().then(() => list.querySelector("a")?.focus()));
}
