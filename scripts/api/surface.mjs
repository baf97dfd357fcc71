// Reads rustdoc's JSON, and lists the parts of a crate's API that tests/native/released_api pins.

import { readFileSync } from "node:fs";

/**
 * An entry of the JSON's index. `inner` has one key, which is the item's kind.
 * @typedef {{ id: number, name: string, visibility: unknown, attrs: unknown[], deprecation: unknown,
 *   span?: { filename: string }, inner: Record<string, any> }} Item
 * @typedef {Record<number, Item>} Index
 * @typedef {{ path: string[], item: Item, isAlias: boolean }} Export
 */

/** @param {Item} item */
const isPublic = (item) => item.visibility === "public";
/** @param {Item} item */
const isExhaustive = (item) => !item.attrs.includes("non_exhaustive");
/** @param {Item} item */
const isType = ({ inner }) => Boolean(inner.struct ?? inner.enum);
/** A deprecated type is no alias, because it is still frozen. @param {Item} item */
const isAlias = (item) =>
  !isType(item) && (Boolean(item.deprecation) || /\/(compat|compat\/mod|aliases)\.rs$/.test(item.span?.filename ?? ""));
/** @param {string} name */
const escapeKeyword = (name) =>
  /^(type|match|ref|in|else|for|if|loop|move|use|as|fn|mod)$/.test(name) ? `r#${name}` : name;
/** Includes `impl Trait` arguments. @param {{ generics: { params: { kind: object }[] } }} inner */
const typeParameters = ({ generics }) => generics.params.filter(({ kind }) => !("lifetime" in kind));

/**
 * Lists every path by which another crate can name an item of a module.
 * @param {Index} index @param {Item} module @param {string[]} parent
 * @returns {Export[]}
 */
function listExports(index, module, parent) {
  /** @type {number[]} */
  const ids = module.inner.module?.items ?? [];
  return ids
    .map((id) => index[id])
    .filter(isPublic)
    .flatMap((declared) => {
      const { use } = declared.inner;
      // The index lacks the items of other crates.
      const item = (use && index[use.id]) ?? declared;
      if (use?.is_glob) return listExports(index, item, parent);
      const path = [...parent, escapeKeyword(use?.name ?? item.name)];
      const own = { path, item, isAlias: isAlias(declared) || isAlias(item) };
      return own.isAlias ? [own] : [own, ...listExports(index, item, path)];
    });
}

/** Returns the fields of a struct or variant. @param {Index} index @param {Item} item @returns {Item[]} */
function listFields(index, { inner }) {
  const { kind } = inner.struct ?? inner.variant;
  /** @type {number[]} */
  const ids = kind.tuple ?? (kind.plain ?? kind.struct)?.fields ?? [];
  return ids.map((id) => index[id]);
}

/**
 * Returns the fields or variants of a type, or nothing if the type can gain more without a break.
 * @param {Index} index @param {Item} item
 */
function describeMembers(index, item) {
  /** @param {Item} owner */
  const fields = (owner) =>
    `{${listFields(index, owner)
      .map(({ name }) => escapeKeyword(name))
      .join(" ")}}`;
  if (!isExhaustive(item)) return undefined;
  if (item.inner.struct) return listFields(index, item).every(isPublic) ? fields(item) : undefined;
  /** @type {number[]} */
  const variants = item.inner.enum.variants;
  return variants.map((id) => index[id].name + fields(index[id])).join(" ");
}

/**
 * Returns one line of Rust for each deprecated name of a crate, and for each type that other crates
 * can construct or match exhaustively.
 * @param {string} file The crate's JSON, with private and hidden items.
 */
export function readSurface(file) {
  /** @type {{ index: Index, root: number }} */
  const { index, root } = JSON.parse(readFileSync(file, "utf8"));
  const exports = listExports(index, index[root], [index[root].name]).sort((a, b) => a.path.length - b.path.length);
  const aliases = exports.filter(({ isAlias }) => isAlias).map(({ path }) => `item!(${path.join("::")});`);
  /** @type {string[]} */
  const types = [];
  const seen = new Set();
  for (const { path, item } of exports.filter(({ isAlias }) => !isAlias)) {
    const inner = item.inner.struct ?? item.inner.enum;
    if (!inner || seen.has(item.id)) continue;
    seen.add(item.id);
    const parameters = typeParameters(inner).map(() => "u8");
    const name = path.join("::") + (parameters.length ? `<${parameters.join(", ")}>` : "");
    const members = describeMembers(index, item);
    if (members) types.push(`${item.inner.struct ? "fields" : "variants"}!(${name}: ${members});`);
    for (const id of inner.impls) {
      /** @type {{ trait: unknown, items: number[] }} */
      const { trait, items } = index[id].inner.impl;
      for (const member of trait
        ? []
        : items
            .map((id) => index[id])
            .filter(isPublic)
            .filter(isAlias)) {
        const isGeneric = parameters.length || (member.inner.function && typeParameters(member.inner.function).length);
        aliases.push(
          isGeneric ? `generic_member!(${item.name}, ${member.name});` : `member!(${name}, ${member.name});`,
        );
      }
    }
  }
  return { aliases: aliases.sort(), types: types.sort() };
}
