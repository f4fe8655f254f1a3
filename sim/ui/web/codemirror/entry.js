// The parts of CodeMirror that the editor uses. They become the global "codemirror".
export { Compartment, EditorState, StateEffect, StateField, Transaction } from "@codemirror/state";
export { Decoration, EditorView, drawSelection, highlightActiveLineGutter, highlightSpecialChars, hoverTooltip, activateHover, closeHoverTooltips, keymap, lineNumbers } from "@codemirror/view";
export { ensureSyntaxTree, syntaxHighlighting, syntaxTree, bracketMatching } from "@codemirror/language";
export { defaultKeymap, history, historyKeymap, isolateHistory } from "@codemirror/commands";
export { autocompletion, startCompletion } from "@codemirror/autocomplete";
export { forEachDiagnostic, lintGutter, nextDiagnostic, setDiagnostics } from "@codemirror/lint";
export { search, searchKeymap } from "@codemirror/search";
export { yaml } from "@codemirror/lang-yaml";
export { classHighlighter } from "@lezer/highlight";
