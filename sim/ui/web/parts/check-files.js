// Reads what is dropped or chosen. A file is {name, data, found}, as in the ORDER of sim/ui/web/worker/doc.go.
"use strict";
{
  const mostBytes = 16 << 20, mostFiles = 2000;
  const wanted = /\.(ya?ml|json)$|\/Kustomization$/i; // spares reading the rest of a folder; the simulator decides what counts
  const skipped = /\/(\.git|node_modules)(\/|$)/;

  const refusal = (text, values) => Object.assign(new Error(text), { phrase: text, values });
  const tooMany = () => refusal("The folder has more than {n} manifests. Choose the one that has your database.", { n: mostFiles });

  checking.encode = (bytes) => {
    let binary = "";
    for (let at = 0; at < bytes.length; at += 8192) binary += String.fromCharCode(...bytes.subarray(at, at + 8192));
    return btoa(binary);
  };
  checking.decode = (data) => Uint8Array.from(atob(data), (c) => c.charCodeAt(0));
  checking.ofText = (name, text) => ({ name, data: checking.encode(new TextEncoder().encode(text)), found: false });
  checking.textOf = (file) => simulator.textOf(new File([checking.decode(file.data)], file.name));

  // fit throws if files of these sizes are too large together.
  checking.fit = (sized) => {
    if (sized.reduce((sum, file) => sum + file.size, 0) <= mostBytes) return;
    const { name } = sized.reduce((a, b) => b.size > a.size ? b : a);
    throw refusal("The files have more than {n} MB together, which is too much for the browser. The largest is {name}. Leave it out, or use sim check on the command line.", { n: mostBytes >> 20, name });
  };

  // Sorts as a walk through the folder does, so that the card is the same as on the command line.
  function inWalkOrder(a, b) {
    const [one, other] = [a, b].map(({ name }) => name.replaceAll("/", "\0"));
    return one < other ? -1 : one > other ? 1 : 0;
  }

  // read takes a list of {name, file, found}. A folder without manifests keeps one name, so that the simulator can say so.
  async function read(entries) {
    const isWanted = ({ name, found }) => !found || wanted.test(name) && !skipped.test(name);
    const kept = entries.filter(isWanted);
    if (kept.length > mostFiles) throw tooMany();
    checking.fit(kept.map(({ name, file }) => ({ name, size: file.size })));
    const files = await Promise.all(kept.map(async ({ name, file, found }) => {
      const bytes = await file.arrayBuffer().catch(() => Promise.reject(refusal("{name} cannot be read.", { name })));
      return { name, found, data: checking.encode(new Uint8Array(bytes)) };
    }));
    if (!files.length && entries.length) return [{ name: entries[0].name.split("/")[0] + "/", found: true, data: "" }];
    return [...files.filter((f) => !f.found), ...files.filter((f) => f.found).sort(inWalkOrder)];
  }

  async function walk(entry, entries) {
    const name = entry.fullPath.slice(1), found = name.includes("/");
    if (entry.isFile && (!found || wanted.test(name))) {
      const file = await new Promise((resolve, reject) => entry.file(resolve, () => reject(refusal("{name} cannot be read.", { name }))));
      if (entries.push({ name, file, found }) > mostFiles) throw tooMany();
    }
    if (!entry.isDirectory || skipped.test(name)) return;
    if (!found) entries.push({ name: name + "/", found: true });
    const reader = entry.createReader();
    for (let some; (some = await new Promise((resolve, reject) => reader.readEntries(resolve, reject))).length;) {
      for (const inner of some) await walk(inner, entries);
    }
  }

  checking.chosen = (list) => read([...list].map((file) => ({ name: file.webkitRelativePath || file.name, file, found: !!file.webkitRelativePath })));

  // dropped must be called during the event: its items are gone afterwards.
  checking.dropped = async (transfer) => {
    const roots = [...transfer.items].filter((item) => item.kind === "file").map((item) => item.webkitGetAsEntry());
    if (!roots.some((root) => root?.isDirectory)) return checking.chosen(transfer.files);
    const entries = [];
    for (const root of roots) if (root) await walk(root, entries);
    return read(entries);
  };
}
