// Builds the posts in tests/data/posts with real site generators, by the steps in docs/embedding.md.

import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

import { ROOT } from "./browser.mjs";
import { distPath } from "./build.mjs";
import { folder } from "./post.mjs";
import { useTool } from "./tools.mjs";

const read = (path) => readFileSync(join(ROOT, path), "utf8");

const MATERIAL = `site_name: Notes
markdown_extensions: [pymdownx.superfences]
theme:
  name: material
  font: false
  features: [navigation.instant, content.code.copy]
  palette:
    - { media: "(prefers-color-scheme: light)", scheme: default, toggle: { icon: material/brightness-7, name: Switch theme } }
    - { media: "(prefers-color-scheme: dark)", scheme: slate, toggle: { icon: material/brightness-4, name: Switch theme } }
`;

/** Hugo's themes add such a button. */
const COPY_SCRIPT = `for (const box of document.querySelectorAll(".highlight")) box.append(Object.assign(document.createElement("button"),
  { className: "copy", textContent: "Copy", onclick: () => navigator.clipboard.writeText(box.querySelector("code").innerText) }));`;

/** Each has the directory of its posts, its other files, the command that writes `site`, and a post's URL. */
export const GENERATORS = {
  Hugo: {
    posts: "content",
    files: (snippet, url) => ({
      "hugo.toml": `baseURL = "${url}"`,
      // Hugo has no default theme.
      "layouts/_default/single.html": `<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
        <style>${read("tests/data/hugo-site/static/style.css")}</style>${snippet}{{ replace .Content "pictures.md" "../pictures/" | safeHTML }}
        <script>${COPY_SCRIPT}</script>`,
    }),
    tool: "hugo",
    command: () => ["hugo", "--quiet", "--destination", "site"],
    codeBox: ".highlight",
    copyButton: "button.copy",
    path: "leases/",
    switchTheme: (page, colorScheme) => page.emulateMedia({ colorScheme }),
  },
  MkDocs: {
    posts: "docs",
    files: (snippet, url) => ({ "mkdocs.yml": `${MATERIAL}site_url: ${url}\n${snippet}` }),
    command: () => [process.env.MKDOCS, "build", "--quiet", "--site-dir", "site"],
    codeBox: ".highlight",
    copyButton: "[data-clipboard-target]",
    path: "leases/",
    switchTheme: (page) => page.locator("label[title='Switch theme']:visible").click(),
  },
  VitePress: {
    posts: ".",
    files: (snippet) => ({ ".vitepress/config.mjs": snippet }),
    modules: () => process.env.VITEPRESS_MODULES,
    command: () => [process.execPath, "node_modules/vitepress/bin/vitepress.js", "build", "--outDir", "site"],
    codeBox: "div[class*=language-]",
    copyButton: "button.copy",
    path: "leases.html",
    switchTheme: (page) => page.locator(".VPSwitchAppearance").first().dispatchEvent("click"),
  },
  mdBook: {
    posts: "src",
    files: (snippet) => ({
      "book.toml": "",
      "src/SUMMARY.md": "- [Leases](leases.md)\n- [Pictures](pictures.md)\n",
      "theme/head.hbs": snippet,
    }),
    command: () => ["mdbook", "build", "--dest-dir", "site"],
    path: "leases.html",
    switchTheme: (page, theme) =>
      page.locator(`button.theme[id$=${theme === "dark" ? "navy" : "light"}]`).dispatchEvent("click"),
  },
};

let kit;

/** Packs the kit from the build, and returns the directory that its zip file unpacks to. */
export function unpackKit() {
  if (!kit) {
    const directory = folder({});
    process.on("exit", () => rmSync(directory, { recursive: true }));
    execFileSync(process.execPath, [join(ROOT, "scripts/assembler/kit.mjs"), distPath(), directory]);
    execFileSync("python3", ["-m", "zipfile", "-e", join(directory, "etcdscope-kit.zip"), directory]);
    kit = join(directory, "etcdscope");
  }
  return kit;
}

/** Returns the project's directory. The site is in its `site`. */
export function buildSite(name, url, app = distPath()) {
  const { posts, files, modules, command, tool = "generators" } = GENERATORS[name];
  useTool(tool);
  const [program, ...args] = command();
  const [, assets, snippet] = /Unzip into `(\w+)`[^]*?```\w+\n([^]*?)```/.exec(
    read("docs/embedding.md").split(`### ${name}\n`)[1],
  );
  const project = folder({});
  cpSync(join(ROOT, "tests/data/posts"), join(project, posts), { recursive: true });
  if (modules) symlinkSync(modules(), join(project, "node_modules"));
  cpSync(app, join(project, assets, "etcdscope"), { recursive: true });
  for (const [path, text] of Object.entries(files(snippet, url))) {
    mkdirSync(dirname(join(project, path)), { recursive: true });
    writeFileSync(join(project, path), text);
  }
  execFileSync(program, args, { cwd: project, stdio: "pipe" });
  return project;
}
