// Completion and help from a JSON schema. schemaOf is an async function that returns it, or nothing if there is none now.
editor.assistance = (schemaOf) => {
  const { autocompletion, hoverTooltip, startCompletion, syntaxTree, yaml } = codemirror;
  const { node, say } = editor, parser = yaml().language.parser;
  const item = Symbol("an item of a list"), longest = 200_000; // characters; completion parses the whole text

  const keyOf = (pair, read) => pair.getChild("Key") ? read(pair.getChild("Key")).replace(/^["']|["']$/g, "") : "";

  // placeOf returns the keys and items that lead to a node of the YAML tree. For a key, it also returns the keys beside it.
  function placeOf(leaf, read) {
    const place = { path: [], beside: null };
    for (let n = leaf; n; n = n.parent) {
      if (n.name === "Key") place.beside = n.parent.parent.getChildren("Pair").filter((p) => p.from !== n.parent.from).map((p) => keyOf(p, read));
      if (n.name === "Pair") place.path.unshift(keyOf(n, read));
      if (n.name === "Item") place.path.unshift(item);
    }
    return place;
  }

  // forms returns a schema with all that it refers to and all its alternatives.
  function forms(root, schema) {
    if (!schema || schema === true) return [];
    const referred = schema.$ref ? [root.$defs[schema.$ref.split("/").pop()]] : [];
    return [schema, ...[...referred, ...schema.anyOf ?? []].flatMap((s) => forms(root, s))];
  }

  const member = (form, key) => key === item ? form.items : Object.hasOwn(form.properties ?? {}, key) ? form.properties[key] : form.additionalProperties;
  const formsAt = (root, path) => path.reduce((all, key) => all.flatMap((form) => forms(root, member(form, key))), forms(root, root));
  const described = (all) => all.find((form) => form.description)?.description;
  const values = (all) => [...new Set(all.flatMap((form) => form.enum ?? (form.type === "boolean" ? [true, false] : [])))];

  // A text that looks like a number needs quotes in YAML.
  const valueOptions = (all) => values(all).map((value) => ({ label: String(value), apply: typeof value === "string" && !isNaN(value) ? `"${value}"` : String(value) }));

  function keyOptions(root, all, beside, hasColon) {
    const options = new Map();
    for (const form of all) {
      for (const [label, schema] of Object.entries(form.properties ?? {})) {
        if (beside.includes(label) || options.has(label)) continue;
        const required = form.required?.includes(label), own = forms(root, schema);
        options.set(label, { label, info: described(own), detail: required ? say("required") : undefined, boost: required ? 1 : 0,
          apply(view, _, from, to) {
            const insert = hasColon ? label : label + ": ";
            view.dispatch({ changes: { from, to, insert }, selection: { anchor: from + insert.length }, userEvent: "input.complete" });
            if (!hasColon && values(own).length) startCompletion(view);
          } });
      }
    }
    return [...options.values()];
  }

  // placeAt finds the place of a word that is being typed. Half a line is seldom YAML, so it parses the text with a whole key or value there.
  function placeAt(doc, from, to, standIn) {
    const text = doc.sliceString(0, from) + standIn + doc.sliceString(to), leaf = parser.parse(text).resolveInner(from, 1);
    return leaf.name === "Literal" && leaf.from === from ? placeOf(leaf, (n) => text.slice(n.from, n.to)) : null;
  }

  async function complete(context) {
    const { doc } = context.state, line = doc.lineAt(context.pos), word = context.matchBefore(/(\w[\w.-]*)?/);
    if ((!word.text && !context.explicit) || doc.length > longest) return null;
    const root = await schemaOf();
    if (!root) return null;
    const rest = doc.sliceString(context.pos, line.to), end = context.pos + /^[\w.-]*/.exec(rest)[0].length;
    const hasColon = /^[\w.-]*:/.test(rest), begins = /^\s*(- +)*$/.test(doc.sliceString(line.from, word.from));
    const asKey = begins && !hasColon ? placeAt(doc, word.from, end, "x: ") : null, asIs = placeAt(doc, word.from, end, "x");
    const key = [asKey, asIs].find((place) => place?.beside);
    const options = key ? keyOptions(root, formsAt(root, key.path.slice(0, -1)), key.beside, hasColon) : [];
    if (asIs && !asIs.beside) options.push(...valueOptions(formsAt(root, asIs.path)));
    // Enter must begin a new line after a value that is complete.
    if (!context.explicit && !key && options.some((option) => option.label === word.text)) return null;
    return { from: word.from, options };
  }

  async function help(view, at, side) {
    const leaf = syntaxTree(view.state).resolveInner(at, side);
    if (leaf.parent?.name !== "Key") return null;
    const { path } = placeOf(leaf, (n) => view.state.sliceDoc(n.from, n.to)), root = await schemaOf();
    const all = root ? formsAt(root, path) : [], allowed = values(all);
    if (!described(all)) return null;
    const dom = node("div", "help", node("b", "", path.at(-1)), node("div", "", described(all)), allowed.length > 0 && node("div", "cure", say("One of: $", allowed.join(", "))));
    return { pos: leaf.from, end: leaf.to, above: true, create: () => ({ dom }) };
  }

  return [autocompletion({ override: [complete], icons: false }), hoverTooltip(help, { hideOnChange: true })];
};
