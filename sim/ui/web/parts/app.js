// The global `app` is what the views of the page have in common. Times are in microseconds. A spec names a run: see sim/ui/web/worker/doc.go.
//
// The scenario
//   app.spec                     what Run runs. Read it; change it only through open and change
//   app.result                   the answer of the call "run" that the picture shows, or null
//   app.at                       the instant of the picture
//   app.open(spec, {run, at})    takes another scenario, and forgets undo. With run: false it waits for Run, and shows no picture
//   app.change({files, …})       changes keys of app.spec without running: the editor calls it after typing
//   app.run({at})                runs app.spec and shows it. The promise gives the result, or null if it failed or was stopped; it never rejects
//   app.mark(at)                 marks an instant on the time axis; null removes the mark
//
// The page
//   app.view(name)               shows "play", "edit", "library" or "check": the element #view-NAME. Without a name it returns the current one.
//                                On a wide screen "edit" has the picture beside it
//   app.status(text, tone)       the one line that screen readers announce. tone is "", "good", "warn" or "bad"
//   app.notice(tone, …children)  a box under the bar, with a button that closes it. It returns the element
//   app.fail(error, spec)        tells an error of a call; for a bug of ours it offers the scenario to copy
//   app.download(name, text)     saves a file
//   #bar-tools, #foot-tools      places for buttons: beside Run, and at the foot. button.primary is the one thing to do next
//   data-keep="KEY"              on an element that is drawn again and again: its successor with that key gets its focus
//   make, tag, button, byId, all, copy, clock, sign and the tokens of the style sheet come from the report: sim/view/report/html/parts
//
// Words. The English text is the key, and {name} in it stands for a value. Each view adds its own phrases, at the top of its script or in a script before it.
//   app.phrases({"{n} seeds": "{n} 个种子"})
//   app.say("{n} seeds", {n})    the text in the language of the page
//   app.said("{n} seeds", {n})   the same as a span, which follows when the language changes. So does the text of an element with data-say
//   app.language                 "en" or "zh"
//
// Events: app.on(name, listener), app.emit(name, detail)
//   "start"      all scripts have run. A view that opens a scenario now, or earlier, replaces the first run
//   "spec"       app.spec is another scenario, or has other files than the editor gave it: {spec}
//   "change"     app.change has changed it: {spec}
//   "result"     the picture shows another run: {spec, result}
//   "problems"   a run was refused because of mistakes in the files: {spec, problems}
//   "step"       the pointer or the focus is at a step on the time axis: {step}, one of result.steps, or null when it leaves
//   "view"       {view}
//   "language"   {language}
"use strict";
const app = (() => {
  const listeners = new Map(), chinese = new Map(), values = new WeakMap(), wide = matchMedia("(min-width: 1100px)");

  const app = {
    spec: null,
    result: null,
    language: "en",
    get at() { return stage.at; },

    on(name, listener) { listeners.set(name, [...listeners.get(name) ?? [], listener]); },
    emit(name, detail = {}) {
      for (const listener of listeners.get(name) ?? []) {
        try { listener(detail); } catch (error) { reportError(error); } // one view must not stop the others
      }
    },

    change(keys) {
      app.spec = { ...app.spec, ...keys };
      app.emit("change", { spec: app.spec });
    },

    phrases(table) { for (const text in table) chinese.set(text, table[text]); },
    say: (text, named = {}) => (app.language === "zh" && chinese.get(text) || text).replace(/\{(\w+)\}/g, (whole, name) => named[name] ?? whole),
    said(text, named) {
      const span = tag("span", "", app.say(text, named));
      span.dataset.say = text;
      values.set(span, named);
      return span;
    },

    view(name) {
      if (!name) return document.body.dataset.view;
      const focused = document.activeElement;
      document.body.dataset.view = name;
      for (const pane of byId("panes").children) pane.hidden = pane.id !== "view-" + name && !(pane.id === "view-play" && name === "edit" && wide.matches);
      for (const tab of byId("views").children) tab.ariaCurrent = tab.dataset.view === name ? "page" : null;
      if (focused.closest("[hidden]")) byId("views").querySelector("[aria-current]").focus({ preventScroll: true });
      app.emit("view", { view: name });
      return name;
    },

    status(text, tone = "") {
      byId("status").className = tone;
      byId("status").replaceChildren(text);
    },

    notice(tone, ...children) {
      const close = button("quiet close", () => { notice.remove(); byId("views").querySelector("[aria-current]").focus({ preventScroll: true }); }, "✕");
      const notice = tag("div", "notice is-" + tone, tag("div", "", ...children), Object.assign(close, { ariaLabel: app.say("Close") }));
      return byId("notices").appendChild(notice);
    },

    download(name, text) {
      const href = URL.createObjectURL(new Blob([text], { type: "application/octet-stream" }));
      make("a", { href, download: name }).click();
      setTimeout(() => URL.revokeObjectURL(href), 60e3);
    },
  }; // play.js adds open, run, mark and fail

  const attributes = ["aria-label", "placeholder"].flatMap((name) => all(`[${name}]`).map((element) => [element, name, element.getAttribute(name)]));
  function speak(language) {
    app.language = language;
    document.documentElement.lang = language === "zh" ? "zh-Hans" : "en";
    Object.assign(byId("language"), language === "zh" ? { textContent: "English", lang: "en" } : { textContent: "中文", lang: "zh-Hans" });
    for (const element of all("[data-say]")) element.textContent = app.say(element.dataset.say ||= element.textContent, values.get(element));
    for (const [element, name, text] of attributes) element.setAttribute(name, app.say(text));
    app.emit("language", { language });
  }

  const languageKey = "sim-learn language"; // the course keeps it there too
  let kept = null;
  try { kept = JSON.parse(localStorage.getItem(languageKey)); } catch { /* local files may have no storage */ }
  app.language = String(kept ?? navigator.language).startsWith("zh") ? "zh" : "en";
  byId("language").onclick = () => {
    speak(app.language === "zh" ? "en" : "zh");
    try { localStorage.setItem(languageKey, JSON.stringify(app.language)); } catch { /* as above */ }
  };
  for (const tab of byId("views").children) tab.onclick = () => app.view(tab.dataset.view);
  wide.addEventListener("change", () => app.view(app.view()));

  // The caption stands on the line of the status, which grows with its text.
  new ResizeObserver(() => document.documentElement.style.setProperty("--state", byId("state").offsetHeight + "px")).observe(byId("state"));

  // When the element with the focus goes, its successor gets the focus, or else the nearest thing around it that is still there.
  let focused = []; // the element, and those around it
  addEventListener("focusin", (e) => { focused = e.composedPath().filter((node) => node instanceof Element && node.getRootNode() === document); });
  addEventListener("pointerdown", (e) => { if (!focused[0]?.contains(e.target)) focused = []; }, true);
  new MutationObserver(() => {
    const [gone] = focused, there = (element) => element.isConnected && element.checkVisibility();
    if (!gone || ![document.body, gone].includes(document.activeElement) || there(gone)) return;
    const twin = gone.dataset.keep && all("[data-keep]").find((element) => element.dataset.keep === gone.dataset.keep && there(element));
    const around = focused.find(there);
    const next = twin || around.closest("[role=dialog]") || (around.matches("body, #state") ? byId("views").querySelector("[aria-current]") : around);
    if (next.tabIndex < 0) next.tabIndex = -1;
    next.focus({ preventScroll: true });
  }).observe(document.body, { subtree: true, childList: true, attributeFilter: ["hidden"] });

  addEventListener("DOMContentLoaded", () => {
    speak(app.language);
    app.view(app.view());
    app.emit("start");
    document.body.classList.add("started");
  });
  return app;
})();
