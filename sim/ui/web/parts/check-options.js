// The form with the flags of sim check that correct what the card assumes.
"use strict";
{
  const input = (name, properties) => make("input", { name, autocomplete: "off", spellcheck: false, autocapitalize: "off", ...properties });
  const number = (name, max) => input(name, { type: "number", min: 1, max });
  const field = (label, flag, control) => tag("label", "", tag("span", "", label, " ", tag("code", "soft", flag)), control);
  const lines = (text, by) => text.split(by).map((part) => part.trim()).filter(Boolean);

  const sets = tag("div", "check-fields"), processes = make("datalist", { id: "check-processes" });
  const form = make("form", {}, sets, processes,
    tag("div", "check-fields",
      field(app.said("Zones"), "--zones", number("zones", 1000)),
      field(app.said("Nodes in each zone"), "--nodes-per-zone", number("nodesPerZone", 1000)),
      field(app.said("Seed"), "--seed", input("seed", { inputMode: "numeric", pattern: "[0-9]*", placeholder: "1" })),
      field(app.said("Only these drills"), "--drills", input("drills", { placeholder: "kill, drain" })),
      field(app.said("Workers"), "--workers", Object.assign(number("workers", 16), { placeholder: checking.suitableWorkers() }))),
    field(app.said("Accepted findings, one per line"), "--accept", make("textarea", { name: "accept", rows: 2, spellcheck: false, placeholder: "node-lost=the other site takes over" })),
    tag("label", "check-switch", input("strict", { type: "checkbox" }), app.said("Treat objects that the manifests name but do not contain as missing"), tag("code", "soft", "--strict")),
    tag("p", "", make("button", { className: "primary" }, app.said("Check again"))));
  const element = make("details", { id: "check-options" }, tag("summary", "", app.said("Assumptions and options")), form);
  const runners = () => all("input", sets);

  checking.options = {
    element,
    form,
    get workers() { return Math.min(Math.max(Math.floor(form.elements.workers.value), 0), 16) || checking.suitableWorkers(); },

    get flags() {
      const { zones, nodesPerZone, seed, drills, accept, strict } = form.elements;
      return {
        zones: Math.floor(zones.value), nodesPerZone: Math.floor(nodesPerZone.value), seed: seed.value.trim(), strict: strict.checked,
        drills: lines(drills.value, /[\s,]+/), accept: lines(accept.value, "\n"),
        runs: runners().filter((box) => box.value.trim()).map((box) => box.dataset.set + "=" + box.value.trim()),
      };
    },

    // offer has a field for each set, with what the card runs there as its placeholder.
    offer(state) {
      if (runners().map((box) => box.dataset.set).join() !== state.sets.map(({ set }) => set).join()) {
        sets.replaceChildren(...state.sets.map(({ set }) => {
          const box = input("", {});
          box.dataset.set = set;
          box.setAttribute("list", processes.id);
          return field(app.said("What runs in {set}", { set }), "--runs", box);
        }));
        processes.replaceChildren(...state.processes.map((value) => make("option", { value })));
      }
      runners().forEach((box, i) => { box.placeholder = state.sets[i].process; });
    },

    // forget drops what was said about the sets, which other files may not have.
    forget() { sets.replaceChildren(); },

    setRuns(value) {
      const at = value.indexOf("=");
      for (const box of runners()) if (box.dataset.set === value.slice(0, at)) box.value = value.slice(at + 1);
    },

    open() {
      element.open = true;
      form.querySelector("input").focus();
    },
  };
}
