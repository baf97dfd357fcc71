// A hand-written site with the markup of VitePress 1.6, and its way of copying code, switching tabs and navigating.
// The default tier uses it, because building a real site is slow.

import { unpackKit } from "./generators.mjs";
import { folder, host } from "./post.mjs";

/** @param {string} text @param {string} className */
export function codeBox(text, className = "language-sh") {
  const lines = text.split("\n").map((line) => `<span class="line"><span>${line}</span></span>`);
  return `<div class="${className}"><button class="copy">Copy</button><span class="lang">sh</span><pre><code>${lines.join("\n")}</code></pre></div>`;
}

/** @param {Record<string, string>} tabs The code in each tab, by its label. */
export function codeGroup(tabs) {
  const labels = Object.keys(tabs).map((label) => `<label><input type="radio" name="group">${label}</label>`);
  const boxes = Object.values(tabs).map((text, index) => codeBox(text, `language-sh ${index ? "" : "active"}`));
  return `<div class="vp-code-group"><div class="tabs">${labels.join("")}</div><div class="blocks">${boxes.join("")}</div></div>`;
}

/** Runs in the page. @param {string} post */
function startSite(post) {
  const render = () => {
    document.querySelector("main").innerHTML = location.pathname === "/" ? post : "<h1>Other page</h1>";
    queueMicrotask(() => scrollTo(0, history.state?.scrollPosition ?? 0));
  };
  addEventListener("popstate", render);
  addEventListener("click", (event) => {
    const { target } = event;
    if (target.matches("button.copy"))
      navigator.clipboard.writeText(target.nextElementSibling.nextElementSibling.textContent);
    if (target.matches(".vp-code-group input")) {
      const group = target.closest(".vp-code-group");
      group.querySelector(".active").classList.remove("active");
      const index = [...group.querySelectorAll("input")].indexOf(target);
      group.querySelector(".blocks").children[index].classList.add("active");
    }
    if (target.matches("a:not([rel=external])")) {
      event.preventDefault();
      history.replaceState({ scrollPosition: scrollY }, "");
      history.pushState({}, "", target.href);
      render();
    }
  });
  render();
}

/** Serves a site whose first page has this HTML. Links with `rel="external"` load a new document. @param {string} post */
export function hostPost(post) {
  const html = `<!doctype html><html lang="en"><script src="etcdscope/etcd-scope.js?auto"></script>
    <style>.vp-code-group div[class*=language-]:not(.active) { display: none }</style>
    <main></main><script>(${startSite})(${JSON.stringify(post)})</script>`;
  return host({ "/": folder({ "index.html": html, "other.html": html }), "/etcdscope/": unpackKit() });
}
