// Pairs what etcd holds with what the API server says: pair.mjs HELD SAID
// A line for each object, two of a kind at most: the value in base64, and the object's JSON.
import { readFileSync } from "node:fs";

const [held, said] = process.argv.slice(2).map((file) => readFileSync(file, "utf8"));
const lists = said.split(/^(?=\{)/m).map((list) => JSON.parse(list).items);
const kinds = new Map();
for (const pair of JSON.parse(held).kvs) {
  const name = Buffer.from(pair.key, "base64").toString().split("/").at(-1);
  // A revision may have made several objects, but none of the same name.
  const same = ({ metadata }) => metadata.name === name && metadata.resourceVersion === `${pair.mod_revision}`;
  const object = lists.flat().find(same);
  const seen = kinds.get(object?.kind) ?? 0;
  if (!object || seen === 2) continue;
  kinds.set(object.kind, seen + 1);
  console.log(pair.value, JSON.stringify(object));
}
