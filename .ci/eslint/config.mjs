// ESLint's recommended rules for our scripts. They are no modules: a page loads several, or Go joins them, and they share their top-level names.
import fs from "node:fs";
import js from "@eslint/js";
import * as espree from "espree";
import globals from "globals";

const within = (dir, ...names) => names.map((name) => `${dir}/${name}.js`);
const allIn = (dir) => fs.readdirSync(dir).filter((name) => name.endsWith(".js")).map((name) => `${dir}/${name}`);

const vendored = ["sim/ui/web/parts/codemirror.js", "sim/ui/web/loader/brotli/*.js"];
const picture = within("sim/view/report/html/parts", "tools", "grid", "picture", "clusters", "ledger", "walls", "flow", "subjects", "election",
  "lineup", "partition", "backups");
const report = allIn("sim/view/report/html/parts");
const loader = ["sim/ui/web/parts/simulator.js", ...within("sim/ui/web/loader", "decoder", "download", "whole", "offline", "notices")];
const page = allIn("sim/ui/web/parts").filter((file) => !vendored.includes(file) && !loader.includes(file));
const stills = [...picture, ...within("sim/ui/workshop/site/parts", "still")];
const course = (...names) => [...picture, ...within("sim/ui/workshop/site/parts", "common", ...names)];

// Each scope lists the scripts that see each other, and the names that they get from elsewhere: from Go, from a vendored script or through window.
// A script in several scopes may use only what the first one has.
const scopes = [
  { files: picture },
  { files: report },
  { files: [...report, ...within("sim/view/report/html/testdata", "record")] },
  { files: [...report, ...page], given: ["codemirror", "editor", "firstRun", "library", "sim", "simulator"] },
  { files: within("sim/ui/web/loader", "decoder", "unpacker"), host: globals.worker, given: ["brotli"] },
  { files: loader, given: ["build"] },
  { files: within("sim/ui/web/loader", "worker"), host: globals.worker, given: ["Go", "fs", "simCall"] },
  { files: within("sim/ui/web/loader", "decoder", "sw"), host: globals.serviceworker, given: ["site"] },
  { files: within("sim/ui/web/internal/manual", "reference") },
  { files: course("index") },
  { files: [...stills, ...allIn("sim/ui/workshop/handbook/parts")] },
  { files: [...stills, ...within("sim/ui/workshop/site/parts", "theatre"), ...allIn("sim/ui/workshop/deck/parts")] },
  { files: course("theatre", "lesson", "present", "verdict", "solve"), given: ["editor", "simulator"] },
];

// read returns the names that a script declares at its top level, and all names that it mentions.
function read(file) {
  const tree = espree.parse(fs.readFileSync(file, "utf8"), { ecmaVersion: "latest", tokens: true });
  const bound = (node) => node.name ?? (node.properties ?? node.elements ?? [node.value ?? node.left ?? node.argument]).filter(Boolean).flatMap(bound);
  return {
    declares: tree.body.flatMap((node) => node.declarations ?? [node]).flatMap((node) => (node.id ? bound(node.id) : [])),
    mentions: tree.tokens.filter((token, i) => token.type === "Identifier" && tree.tokens[i - 1]?.value !== ".").map((token) => token.value),
  };
}
const scripts = new Map([...new Set(scopes.flatMap((scope) => scope.files))].map((file) => [file, read(file)]));

function configOf(file) {
  const own = scopes.filter((scope) => scope.files.includes(file));
  const others = (scope) => scope.files.filter((other) => other !== file).map((other) => scripts.get(other));
  const { host = globals.browser, given = [] } = own[0];
  const seen = [...given, ...others(own[0]).flatMap((script) => script.declares)];
  return {
    files: [file],
    languageOptions: { sourceType: "script", globals: { ...host, ...Object.fromEntries(seen.map((name) => [name, "writable"])) } },
    rules: { "shared/used": ["error", ...new Set(own.flatMap(others).flatMap((script) => script.mentions))] },
  };
}

// This rule reports nothing. It tells no-unused-vars which top-level names other scripts use.
const used = {
  meta: { schema: false },
  create: ({ options, sourceCode }) => ({ Program: () => options.forEach((name) => sourceCode.markVariableAsUsed(name)) }),
};

export default [
  { ignores: [...vendored, "dist", "site"] },
  js.configs.recommended,
  { plugins: { shared: { rules: { used } } } },
  ...[...scripts.keys()].map(configOf),
];
