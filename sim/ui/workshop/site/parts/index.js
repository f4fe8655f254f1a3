// The index shows what the reader has done, and where to go on.
const lessons = all(".lessons a"), states = lessons.map((a) => kept.get(a.dataset.key) ?? {});
function progress() {
  const solved = states.filter((s) => s.solved).length;
  lessons.forEach((a, i) => {
    const state = states[i].solved ? "done" : states[i].reached ? "begun" : "";
    a.className = state;
    a.querySelector(".sign").textContent = { done: "✓", begun: "◐" }[state] ?? "○";
    a.querySelector("small i")?.remove();
    if (state) a.querySelector("small").append(make("i", { textContent: " · " + (state === "done" ? say("done") : say("begun")) }));
  });
  byId("progress").hidden = !solved;
  byId("progress").textContent = `${solved} ${say("of")} ${lessons.length} ${say("solved")}`;
  const next = lessons[states.findIndex((s) => !s.solved)];
  byId("next").hidden = !next;
  if (!next) return;
  byId("next").href = next.getAttribute("href");
  byId("next-how").textContent = states.some((s) => s.reached) ? say("continue") : say("start");
  byId("next-title").replaceChildren(...next.querySelector("b").cloneNode(true).childNodes);
}
addEventListener("spoken", progress);
progress();
