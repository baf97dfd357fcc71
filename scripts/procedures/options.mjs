// The command line of check.mjs, whose header describes the options.

import { resolve } from "node:path";
import { parseArgs } from "node:util";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    without: { type: "string" },
    only: { type: "string" },
    setup: { type: "string" },
    shell: { type: "string", default: "bash,zsh" },
    etcdscope: { type: "string" },
    "quota-mb": { type: "string", default: "210" },
    "first-port": { type: "string", default: "0" },
  },
});
const quotaBytes = Number(values["quota-mb"]) * 1e6;
const firstPort = Number(values["first-port"]);
if (positionals.length !== 1 || !(quotaBytes > 0) || !Number.isInteger(firstPort)) {
  console.error(
    "usage: node scripts/procedures/check.mjs BIN [--setup=NAME,...] [--shell=NAME,...] [--only=TEXT]\n" +
      "       [--without=FLAG] [--etcdscope=PATH] [--quota-mb=N] [--first-port=N]",
  );
  process.exit(2);
}

export const options = {
  bin: resolve(positionals[0]),
  without: values.without,
  only: values.only,
  setups: values.setup?.split(","),
  shells: values.shell.split(","),
  etcdscope: values.etcdscope && resolve(values.etcdscope),
  quotaBytes,
  firstPort,
};
