// The keyboard, the buttons and the address.

/** forward first finishes a picture that is under way, so that no caption is skipped. */
function forward() {
  if (state.at !== null || state.blank) go(state.slide);
  else if (state.slide + 1 < slides.length) go(state.slide + 1, true);
}

const back = () => go(state.slide - 1);

/** @type {Record<string, () => void>} */
const actions = {
  ArrowRight: forward, ArrowDown: forward, PageDown: forward, " ": forward, Enter: forward,
  ArrowLeft: back, ArrowUp: back, PageUp: back, Backspace: back,
  Home: () => go(0),
  End: () => go(slides.length - 1),
  r: () => go(state.slide, true),
  p: () => state.at === null ? go(state.slide, true) : change({ plays: !state.plays }),
  t: toggleCountdown,
  b: () => change({ blank: !state.blank }),
  ".": () => actions.b(), // what presenter remotes send
  d: () => { root.dataset.theme = root.dataset.theme === "dark" ? "light" : "dark"; },
  f: () => document.fullscreenElement ? document.exitFullscreen() : root.requestFullscreen(),
  s: openNotes,
  c: resetClock,
  "?": () => byId("help").showModal(),
};

addEventListener("keydown", (event) => {
  const action = actions[event.key] ?? actions[event.key.toLowerCase()];
  const isShortcut = event.ctrlKey || event.metaKey || event.altKey;
  const pressesButton = event.target.matches?.("button") && [" ", "Enter"].includes(event.key);
  if (event.defaultPrevented) return; // a picture has used the key
  if (!action || isShortcut || pressesButton || document.querySelector("dialog[open]")) return;
  event.preventDefault();
  action();
});

for (const button of all("#remote button")) {
  button.addEventListener("mousedown", (event) => event.preventDefault()); // Space should still go forward afterwards
  button.addEventListener("click", actions[button.dataset.key]);
}
for (const dialog of all("dialog")) dialog.addEventListener("click", () => dialog.close());

slides.forEach((slide, i) => {
  slide.querySelector(".number").textContent = `${i + 1} / ${slides.length}`;
  const part = slide.querySelector(".part").textContent;
  if (part === byId("contents").lastChild?.textContent) return;
  byId("contents").append(make("li", {}, make("a", { href: "#" + (i + 1) }, part)));
});

const followAddress = () => go((parseInt(location.hash.slice(1)) || 1) - 1);
addEventListener("hashchange", followAddress);
addEventListener("resize", () => {
  if (state.plays) state.at = theatre.at;
  if (!root.classList.contains("paper")) render();
});
root.classList.add("live");
followAddress();
