// The grid of a database that cuts its data into parts: a column for each part, a row for their health, and a row for each member.
// The digits of a row index these lists. Each state has a shape of its own besides its colour.
const partStates = ["intact", "degraded", "not writable", "offline"], copyStates = ["no copy", "leads", "in sync", "behind", "away"];

function partsGrid(data, rows, say) {
  const inUse = (states, some) => states.filter((_, digit) => some.some((row) => row.cells.includes(digit)));
  const { to: names = [], note } = rows.find((row) => row.is === "columns"), members = rows.filter((row) => row.is === "copies");
  const cell = (state, title = "") => make("i", { className: "cell c-" + state.replace(" ", "-"), title });
  const line = (label, cells) => [make("span", { className: "of", textContent: label }), make("div", { className: "cells" }, ...cells)];
  const cells = (row, states) => [...row.cells].map((digit, x) => cell(states[digit], (names[x] ? names[x] + ": " : "") + say(states[digit])));
  const key = (state) => make("span", {}, cell(state), say(state)), named = names.length > 0 && names.length <= 6;
  const lines = make("div", { className: "matrix" + (named ? " named" : data.cells.length > 60 ? " dense" : ""), role: "img", ariaLabel: say(data.note) },
    ...named ? line("", names.map((name) => make("span", { textContent: name }))) : [],
    ...line(say("health"), cells(data, partStates)), ...members.flatMap((row) => line(row.note, cells(row, copyStates))));
  return make("div", { className: "spread t-" + tones[data.state] },
    make("header", {}, make("b", { textContent: data.name }), " ", make("span", { textContent: say(data.note) })), lines,
    make("footer", {}, make("div", {}, ...inUse(partStates, [data]).map(key)),
      make("div", {}, ...inUse(copyStates, members).filter((state) => state !== copyStates[0]).map(key)), say(note ?? "")));
}
