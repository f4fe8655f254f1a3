// The learner goes through the parts of the lesson in order. The address has the present one, so that going back works.
const stages = all("main > .stage"), links = all("nav a");
const state = Object.assign({ reached: 0, answer: null, hints: 0, solved: false }, kept.get(data.key));
const keep = () => kept.set(data.key, state);

// Only the first part shows the title. Screen readers get it in the others too.
const unseenTitle = make("h1", { className: "unseen script" }, ...stages[0].querySelector("h1").cloneNode(true).childNodes);
stages[0].after(unseenTitle);

// go shows a part. Those after the present one open when it is done.
function go(number, focus = true) {
  number = Math.min(number, state.reached);
  theatre.stop();
  unseenTitle.hidden = number === 0;
  stages.forEach((stage, i) => stage.classList.toggle("now", i === number));
  links.forEach((a, i) => {
    a.classList.toggle("open", i <= state.reached);
    a.toggleAttribute("aria-disabled", i > state.reached);
    if (i === number) a.setAttribute("aria-current", "step");
    else a.removeAttribute("aria-current");
  });
  if (focus) {
    scrollTo(0, 0);
    stages[number].querySelector("[tabindex]").focus({ preventScroll: true });
  }
  if (stages[number].id === "watch") watch(0);
  if (stages[number].id === "compare") compare();
}

// enter makes a part available, and goes there.
function enter(name) {
  state.reached = Math.max(state.reached, stages.findIndex((stage) => stage.id === name));
  keep();
  if (location.hash === "#" + name) follow();
  else location.hash = name;
}

function follow(focus = true) {
  const number = stages.findIndex((stage) => "#" + stage.id === location.hash);
  if (number >= 0) go(number, focus);
  else if (!location.hash.startsWith("#slide-")) go(0, false);
}
addEventListener("hashchange", () => follow());
for (const a of all('a.go[href^="#"]')) a.addEventListener("click", (e) => { e.preventDefault(); enter(a.hash.slice(1)); });

// The prediction.
for (const button of all("[data-answer]")) button.addEventListener("click", () => { state.answer = +button.dataset.answer; enter("watch"); });
const form = document.querySelector("form.number");
form?.addEventListener("submit", (e) => {
  e.preventDefault();
  const typed = form.elements.number.value.trim().replace(",", "."), wrong = typed === "" || !Number.isFinite(+typed);
  form.querySelector("[role=alert]").hidden = !wrong;
  if (wrong) return form.elements.number.focus();
  state.answer = +typed;
  enter("watch");
});

// watch plays the run up to a caption.
const captions = all(".captions li"), screen_ = document.querySelector("#watch .screen"), after = byId("after"), before = byId("before");
let caption = 0;
function watch(number) {
  caption = number;
  const from = number ? +captions[number - 1].dataset.at : 0;
  if (!number || theatre.element.parentNode !== screen_) theatre.load(0, screen_);
  theatre.show(from);
  for (const li of captions) li.classList.remove("here");
  before.disabled = !number;
  after.classList.add("moving");
  frameWatch();
  if (!captions.length) return theatre.play(theatre.scene.length, () => after.classList.remove("moving"));
  theatre.play(+captions[number].dataset.at, () => {
    captions[number].classList.add("here");
    after.classList.remove("moving");
    frameWatch();
  });
}

// frameWatch brings picture and caption into the window together. It shrinks the picture as far as it stays legible, and then scrolls the header away.
function frameWatch() {
  const part = byId("watch"), over = () => part.getBoundingClientRect().bottom - innerHeight;
  if (!part.offsetHeight) return;
  for (let size = 20; size >= 16; size--) {
    part.style.setProperty("--picture", size / 20);
    if (over() + scrollY <= 0) break;
  }
  theatre.picture?.refresh();
  if (over() > 0) scrollBy(0, Math.min(over(), Math.max(part.getBoundingClientRect().top, 0)));
}
addEventListener("spoken", frameWatch);
after.addEventListener("click", () => {
  if (theatre.frame) theatre.ends();
  else if (caption + 1 < captions.length) watch(caption + 1);
  else enter("compare");
});
before.addEventListener("click", () => { watch(caption - 1); theatre.frame && theatre.ends(); });

// compare shows the prediction beside what happened.
function compare() {
  const verdicts = all("#compare .verdicts li");
  let right;
  if (form) {
    const is = +form.dataset.is;
    right = Math.abs(state.answer - is) <= (Math.abs(is) * form.dataset.within) / 100;
    verdicts[0].querySelector(".typed").textContent = state.answer;
  } else {
    verdicts.forEach((li, i) => li.classList.toggle("yours", i === state.answer));
    right = verdicts[state.answer]?.classList.contains("right");
  }
  byId("compare").classList.toggle("predicted", Boolean(right));
}

// The task: prepared changes, hints, and the file.
for (const li of all(".tries li[data-scene]")) {
  const button = li.querySelector(".try"), result = li.querySelector(".result");
  button.addEventListener("click", () => {
    if (button.classList.contains("moving")) return theatre.ends();
    for (const other of all(".tries .moving")) other.classList.remove("moving");
    result.hidden = true;
    button.classList.add("moving");
    theatre.load(+li.dataset.scene, li.querySelector(".screen"));
    theatre.show(Math.max((captions[0]?.dataset.at ?? 0) - 1e6, 0));
    theatre.play(theatre.scene.length, () => {
      button.classList.remove("moving");
      result.hidden = false;
      byId("said").textContent = result.querySelector(".verdict").innerText;
      if (!("solves" in li.dataset)) return;
      state.solved = true;
      keep();
    });
  });
}

const hints = all(".hints li"), hint = byId("hint");
function hinted() {
  hints.forEach((li, i) => { li.hidden = i >= state.hints; });
  if (!hint) return;
  hint.parentNode.hidden = state.hints >= hints.length;
  byId("first-hint").hidden = state.hints > 0;
  byId("next-hint").hidden = !state.hints;
}
hint?.addEventListener("click", () => { state.hints++; keep(); hinted(); hints[state.hints - 1].scrollIntoView({ block: "nearest" }); });
hinted();

const textOf = (id) => [...byId(id).childNodes].filter((part) => !part.lang || part.lang === tags[language]).map((part) => part.textContent).join("");
for (const button of all("[data-copies]")) {
  button.addEventListener("click", async () => {
    const text = textOf(button.dataset.copies), label = [...button.childNodes];
    try {
      await navigator.clipboard.writeText(text);
    } catch { // local files may not use the clipboard
      const area = make("textarea", { value: text, className: "unseen" });
      document.body.append(area);
      area.select();
      document.execCommand("copy");
      area.remove();
      button.focus();
    }
    byId("said").textContent = say("copied");
    button.textContent = say("copied");
    setTimeout(() => button.replaceChildren(...label), 1500);
  });
}
const offer = () => { byId("download").href = "data:application/yaml;charset=utf-8," + encodeURIComponent(textOf("file")); };
addEventListener("spoken", offer);
offer();
follow(false);
