// Ranges in an editor: from lines and columns to offsets, lines that stand out, and text that cannot be changed.
editor.ranges = () => {
  const { Decoration, EditorState, EditorView, StateEffect, StateField } = codemirror;
  const lineOf = (doc, number) => doc.line(Math.min(Math.max(number || 1, 1), doc.lines));

  function offset(doc, line, column) {
    const { from, to } = lineOf(doc, line);
    return Math.min(from + Math.max(column - 1, 0), to);
  }

  function span(doc, { line, column, endLine, endColumn }) {
    const from = offset(doc, line, column || 1), to = endColumn ? offset(doc, endLine || line, endColumn) : lineOf(doc, endLine || line).to;
    return { from, to: Math.max(from, to) };
  }

  function range(doc, { from, to }) {
    const first = doc.lineAt(from), last = doc.lineAt(to);
    return { line: first.number, column: from - first.from + 1, endLine: last.number, endColumn: to - last.from + 1 };
  }

  function decorations(doc, spans, name) {
    const line = Decoration.line({ class: name }), all = [];
    for (const { from, to } of spans ?? []) {
      const first = doc.lineAt(from), last = doc.lineAt(to);
      if (from > first.from && first.number === last.number && to > from) all.push(Decoration.mark({ class: name }).range(from, to));
      else for (let n = first.number; n <= last.number; n++) all.push(line.range(doc.line(n).from));
    }
    return Decoration.set(all, true);
  }

  // tracked keeps spans that grow with what is typed at their edges, and gives their lines a class.
  function tracked(name) {
    const effect = StateEffect.define();
    const field = StateField.define({
      create: () => null,
      update(spans, change) {
        const given = change.effects.find((e) => e.is(effect));
        if (given) return given.value?.map((r) => span(change.newDoc, r)) ?? null;
        return spans && change.docChanged ? spans.map(({ from, to }) => ({ from: change.changes.mapPos(from, -1), to: change.changes.mapPos(to, 1) })) : spans;
      },
      provide: (self) => EditorView.decorations.compute([self, "doc"], (state) => decorations(state.doc, state.field(self), name)),
    });
    return { field, set: (ranges) => effect.of(ranges ?? null), get: (state) => state.field(field)?.map((s) => range(state.doc, s)) };
  }

  const marked = tracked("marked"), writable = tracked("writable");

  // guard refuses a whole change if a part of it is outside the writable ranges.
  const guard = (refused) => EditorState.transactionFilter.of((change) => {
    const spans = change.startState.field(writable.field);
    let inside = true;
    if (spans) change.changes.iterChangedRanges((from, to) => { inside &&= spans.some((s) => s.from <= from && to <= s.to); });
    if (inside) return change;
    refused(spans.length > 0);
    return [];
  });

  // Indentation has a meaning in YAML, so the rest of a wrapped line starts to the right of its beginning.
  const wrapping = [EditorView.lineWrapping, EditorView.decorations.of(({ state: { doc }, viewport }) => {
    const all = [];
    for (let n = doc.lineAt(viewport.from).number; n <= doc.lineAt(viewport.to).number; n++) {
      const { from, text } = doc.line(n), indent = /^[ -]{0,16}/.exec(text)[0].length + 2;
      all.push(Decoration.line({ attributes: { style: `padding-left: calc(6px + ${indent}ch); text-indent: -${indent}ch` } }).range(from));
    }
    return Decoration.set(all);
  })];

  return { offset, marked, writable, wrapping, extensions: (refused) => [marked.field, writable.field, guard(refused)] };
};
