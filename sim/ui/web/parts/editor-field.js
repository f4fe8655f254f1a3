// What editor.create returns: one text in CodeMirror, with its problems. editor.js describes it.
editor.Field = class {
  #view; #options; #root; #ranges; #list; #note; #languages; #schema;
  #problems = [];
  #checked = null; // the document that the problems are about
  #pointed = null;

  constructor(root, options) {
    const { node } = editor, box = Object.assign(node("div"), { id: "box" });
    this.#root = root;
    this.#options = options;
    this.#ranges = editor.ranges();
    this.#note = Object.assign(node("p", "note"), { role: "status" });
    this.#list = node("ul", "problems");
    root.append(box, this.#note, this.#list);
    this.check = editor.patient((outdated) => this.#check(outdated));

    const language = new codemirror.Compartment(), phrases = () => codemirror.EditorState.phrases.of(editor.phrases());
    this.#view = new codemirror.EditorView({ root, parent: box, doc: options.text ?? "", extensions: [language.of(phrases()), this.#extensions()] });
    this.#view.dispatch({ effects: this.#effects(options) });
    this.#languages = new MutationObserver(() => {
      this.#view.dispatch({ effects: language.reconfigure(phrases()) });
      if (this.#current) this.show(this.#problems);
    });
    this.#languages.observe(document.documentElement, { attributeFilter: ["lang"] });
    // The page sees the shadow root as one plain element, and would take typing for its own shortcuts.
    root.addEventListener("keydown", (e) => e.stopPropagation());
    this.check();
  }

  #extensions() {
    const cm = codemirror, { EditorView } = cm, { path, onRun, schema } = this.#options;
    const explain = (view) => {
      cm.activateHover(view, view.state.selection.main.head, 1, { until: (change) => change.docChanged || !!change.selection });
      return true;
    };
    return [
      // Nothing binds Tab, so it leaves the editor. Ctrl+] and Ctrl+[ indent.
      cm.keymap.of([{ key: "Mod-Enter", run: () => this.#run() }, { key: "Ctrl-Enter", run: () => this.#run() }, { key: "F8", run: cm.nextDiagnostic }, { key: "F1", run: explain },
        { key: "Mod-.", run: () => this.#fixAtCursor() }, { key: "Escape", run: (view) => void view.dispatch({ effects: cm.closeHoverTooltips }) },
        ...cm.defaultKeymap, ...cm.searchKeymap, ...cm.historyKeymap]),
      cm.lineNumbers(), cm.lintGutter(), cm.highlightActiveLineGutter(), cm.highlightSpecialChars(), cm.history(), cm.search({ top: true }), cm.bracketMatching(),
      cm.yaml(), cm.syntaxHighlighting(cm.classHighlighter), this.#ranges.wrapping,
      EditorView.contentAttributes.of({ tabindex: "0", "aria-label": path ?? "YAML", ...onRun && { "aria-keyshortcuts": "Control+Enter" } }),
      this.#ranges.extensions((partly) => { this.#note.textContent = editor.say(partly ? "This part is read-only. Change the highlighted lines." : "This text is read-only."); }),
      schema ? editor.assistance(async () => this.#schema ??= await Promise.resolve(schema()).catch(() => null)) : [],
      EditorView.updateListener.of((update) => this.#updated(update)),
      EditorView.domEventObservers({
        mousemove: (e, view) => this.#point(view.lineBlockAtHeight(e.clientY - view.documentTop).from),
        mouseleave: () => this.#point(null),
        focus: (_, view) => this.#point(view.state.selection.main.head),
        blur: () => this.#point(null),
      }),
      EditorView.domEventHandlers({ beforeinput: (e, view) => this.#insert(e, view) }),
      // A dropped file is the page's business. CodeMirror would paste it.
      EditorView.domEventHandlers({ drop: (e) => e.dataTransfer.files.length > 0 }),
    ];
  }

  // Keyboards of phones and dictation can insert several lines at once. Left to Chromium, that joins two other lines in a text that is scrolled.
  // And where it replaces a selection itself, it keeps the colour of the old text in an inline style, which the page's policy forbids.
  #insert({ inputType, data }, view) {
    if (inputType !== "insertText" || !data || !data.includes("\n") && view.state.selection.main.empty) return false;
    view.dispatch(view.state.replaceSelection(data), { userEvent: "input.type", scrollIntoView: true });
    return true;
  }

  #effects({ writable, marked }) { return [this.#ranges.writable.set(writable), this.#ranges.marked.set(marked)]; }

  #run() {
    this.#options.onRun?.();
    return !!this.#options.onRun;
  }

  #updated(update) {
    if (update.selectionSet && update.view.hasFocus) this.#point(update.state.selection.main.head);
    if (!update.docChanged) return;
    this.#note.textContent = "";
    this.#options.onChange?.(this.text);
    this.check();
  }

  #point(at) {
    const line = at === null ? null : this.#view.state.doc.lineAt(at).number;
    if (line !== this.#pointed) this.#options.onPoint?.(this.#pointed = line);
  }

  async #check(outdated) {
    if (!this.#options.check) return;
    try {
      const problems = await this.#options.check(this.text);
      if (!outdated()) this.show(problems ?? []);
    } catch (failure) {
      if (!outdated()) this.#note.textContent = editor.say("The text could not be checked: $", failure.what ?? failure.message);
    }
  }

  get #current() { return this.#checked === this.#view.state.doc; }

  #mine(problem) { return !!problem.start && (!problem.file || !this.#options.path || problem.file === this.#options.path); }

  #span({ start, end }) {
    const { length } = this.#view.state.doc;
    return { from: Math.min(start.offset, length), to: Math.min(end.offset, length) };
  }

  #diagnostic(problem) {
    const { node } = editor;
    return {
      ...this.#span(problem), severity: problem.warning ? "warning" : "error", message: problem.what, problem,
      renderMessage: () => node("span", "", problem.what, problem.cure && node("div", "cure", problem.cure)),
      actions: problem.fix ? [{ name: editor.fixLabel(problem.fix), apply: () => this.fix(problem) }] : [],
    };
  }

  #fixAtCursor() {
    const { state } = this.#view, line = state.doc.lineAt(state.selection.main.head).number;
    const problem = this.#problems.find((p) => p.fix && this.#mine(p) && p.start.line === line);
    if (problem) this.fix(problem);
    return true;
  }

  get text() { return this.#view.state.doc.toString(); }

  get ranges() { return { writable: this.#ranges.writable.get(this.#view.state), marked: this.#ranges.marked.get(this.#view.state) }; }

  set(text, ranges = {}) {
    const changes = text === this.text ? [] : { from: 0, to: this.#view.state.doc.length, insert: text };
    this.#view.dispatch({ changes, effects: this.#effects(ranges), annotations: codemirror.isolateHistory.of("full"), filter: false });
  }

  mark(ranges) { this.#view.dispatch({ effects: this.#ranges.marked.set(ranges) }); }

  go(line, column = 1) {
    const anchor = this.#ranges.offset(this.#view.state.doc, line, column);
    this.#view.dispatch({ selection: { anchor }, effects: codemirror.EditorView.scrollIntoView(anchor, { yMargin: 60 }) });
    this.#view.focus();
  }

  reveal(line) {
    const { scrollDOM, state } = this.#view, { top, bottom } = this.#view.lineBlockAt(this.#ranges.offset(state.doc, line, 1));
    if (top < scrollDOM.scrollTop || bottom > scrollDOM.scrollTop + scrollDOM.clientHeight) scrollDOM.scrollTop = top - scrollDOM.clientHeight / 3;
  }

  show(problems) {
    const view = this.#view;
    this.#problems = problems;
    this.#checked = view.state.doc;
    view.dispatch(codemirror.setDiagnostics(view.state, problems.filter((p) => this.#mine(p)).map((p) => this.#diagnostic(p))));
    if (this.#options.list === false) return;
    this.#list.ariaLabel = editor.say("Mistakes");
    this.#list.replaceChildren(...editor.rows(problems, {
      where: (p) => this.#mine(p) && editor.say("line $", p.start.line), go: (p) => this.go(p.start.line, p.start.column + 1), fix: (p) => this.fix(p),
    }));
  }

  fix(problem) {
    if (!this.#current) return; // its place is no longer known; the next check is on its way
    const { from, to } = this.#span(problem.fix), insert = problem.fix.text ?? "";
    this.#view.dispatch({ changes: { from, to, insert }, selection: { anchor: from + insert.length }, scrollIntoView: true, annotations: codemirror.isolateHistory.of("full") });
    this.#view.focus();
  }

  destroy() {
    this.#options = {};
    this.#languages.disconnect();
    this.#view.destroy();
    this.#root.host.remove();
  }
};
