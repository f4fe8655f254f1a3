// The speaker's window is this file again, with ?notes in its address. Either window controls both.
const isSpeaker = new URLSearchParams(location.search).has("notes");
root.classList.toggle("speaker", isSpeaker);

/** @type {?Window} */
let partner = isSpeaker ? opener : null;

function openNotes() {
  if (isSpeaker) return;
  if (partner && !partner.closed) return partner.focus();
  partner = open("?notes" + location.hash, "_blank", "popup,width=1200,height=700");
  if (!partner) byId("blocked").showModal();
}

// Local files have no origin to compare, so the windows know each other by which one opened the other.
addEventListener("changed", () => partner?.postMessage({ state }, "*"));
addEventListener("message", ({ source, data: message }) => {
  const isPartner = isSpeaker ? source === opener : source?.opener === window;
  if (!isPartner) return;
  partner = source;
  if (!slides[message?.state?.slide]) return;
  Object.assign(state, message.state);
  render();
});

/** When the workshop began, as Date.now(); 0 while the first slide waits for the audience. */
let began = 0;

/** resetClock sets the clock to where the plan has the present slide. */
function resetClock() {
  began = state.slide && Date.now() - slides[state.slide].dataset.from * 60_000;
}

const hasPlan = slides.some((slide) => slide.dataset.minutes > 0);

function showPace() {
  if (!began) resetClock();
  const pace = byId("pace"), { from, minutes } = slides[state.slide].dataset;
  const elapsed = began && (Date.now() - began) / 60_000;
  const behind = Math.floor(elapsed - from - minutes), ahead = Math.floor(from - elapsed);
  let verdict = pace.dataset.punctual;
  if (behind > 0) verdict = pace.dataset.behind.replace("{n}", behind);
  if (ahead > 0) verdict = pace.dataset.ahead.replace("{n}", ahead);
  pace.textContent = stopwatch(elapsed * 60) + (hasPlan ? " · " + verdict : "");
  pace.classList.toggle("late", hasPlan && behind > 0);
}

if (isSpeaker) {
  addEventListener("rendered", () => {
    byId("up-next").textContent = slides[state.slide + 1]?.querySelector("h1, .message")?.textContent ?? "–";
    showPace();
  });
  setInterval(() => {
    showPace();
    partner?.postMessage({}, "*"); // the audience's window forgets this one when it is reloaded
  }, 1000);
}
