// Builds the posts in tests/data/posts with real site generators, by the steps in docs/embedding.md.

import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

import { ROOT } from "./browser.mjs";
import { folder } from "./post.mjs";

const read = (path) => readFileSync(join(ROOT, path), "utf8");

const MATERIAL = `site_name: Notes
theme:
  name: material
  font: false
  features: [navigation.instant]
  palette:
    - { media: "(prefers-color-scheme: light)", scheme: default, toggle: { icon: material/brightness-7, name: Switch theme } }
    - { media: "(prefers-color-scheme: dark)", scheme: slate, toggle: { icon: material/brightness-4, name: Switch theme } }
`;

/** Each has the directory of its posts, its other files, the command that writes `public`, and a post's URL. */
export const GENERATORS = {
  Hugo: {
    posts: "content",
    files: (snippet, url) => ({
      "hugo.toml": `baseURL = "${url}"`,
      // Hugo has no default theme.
      "layouts/_default/single.html": `<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
        <style>${read("tests/data/hugo-site/static/style.css")}</style>${snippet}{{ replace .Content "pictures.md" "../pictures/" | safeHTML }}`,
    }),
    command: ["hugo", "--quiet"],
    path: "leases/",
    switchTheme: (page, colorScheme) => page.emulateMedia({ colorScheme }),
  },
  MkDocs: {
    posts: "docs",
    files: (snippet, url) => ({ "mkdocs.yml": `${MATERIAL}site_url: ${url}\n${snippet}` }),
    command: [process.env.MKDOCS ?? "mkdocs", "build", "--quiet", "--site-dir", "public"],
    path: "leases/",
    switchTheme: (page) => page.locator("label[title='Switch theme']:visible").click(),
  },
  mdBook: {
    posts: "src",
    files: (snippet) => ({
      "book.toml": "",
      "src/SUMMARY.md": "- [Leases](leases.md)\n- [Pictures](pictures.md)\n",
      "theme/head.hbs": snippet,
    }),
    command: ["mdbook", "build", "--dest-dir", "public"],
    path: "leases.html",
    switchTheme: (page, theme) =>
      page.locator(`button.theme[id$=${theme === "dark" ? "navy" : "light"}]`).dispatchEvent("click"),
  },
};

/** Returns the project's directory. The site is in its `public`. */
export function buildSite(name, url) {
  const {
    posts,
    files,
    command: [program, ...args],
  } = GENERATORS[name];
  const [, assets, snippet] = /Unzip into `(\w+)`[^]*?```\w+\n([^]*?)```/.exec(
    read("docs/embedding.md").split(`### ${name}\n`)[1],
  );
  const project = folder({});
  cpSync(join(ROOT, "tests/data/posts"), join(project, posts), { recursive: true });
  cpSync(join(ROOT, "dist/"), join(project, assets, "etcdscope"), { recursive: true });
  for (const [path, text] of Object.entries(files(snippet, url))) {
    mkdirSync(dirname(join(project, path)), { recursive: true });
    writeFileSync(join(project, path), text);
  }
  execFileSync(program, args, { cwd: project, stdio: "pipe" });
  return project;
}
