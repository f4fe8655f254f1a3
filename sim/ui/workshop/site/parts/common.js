// Languages, colours, and what the reader has done.
const data = JSON.parse(byId("data").textContent);
const tags = { en: "en", zh: "zh-Hans" };

// kept is storage that outlives the page, if the browser allows that.
const kept = {
  get(key) { try { return JSON.parse(localStorage.getItem(key)); } catch { return null; } },
  set(key, value) { try { localStorage.setItem(key, JSON.stringify(value)); } catch { /* local files may have no storage */ } },
};

let language = "en";

// say returns a phrase in the language of the page. Other texts stay as they are.
const say = (name) => data.words[name]?.[language] ?? name;

function speak(chosen) {
  language = chosen;
  document.documentElement.lang = tags[chosen];
  for (const e of all("[data-en]")) { e.setAttribute("aria-label", e.dataset[chosen]); if (e.tagName === "BUTTON") e.title = e.dataset[chosen]; }
  for (const button of all(".language")) button.hidden = button.dataset.to === chosen;
  const title = document.querySelector("h1").cloneNode(true);
  for (const other of all(`[lang]:not([lang="${tags[chosen]}"])`, title)) other.remove();
  document.title = title.textContent;
  dispatchEvent(new Event("spoken"));
}

for (const button of all(".language")) {
  button.addEventListener("click", () => { kept.set("sim-learn language", button.dataset.to); speak(button.dataset.to); });
}

function colour(scheme) {
  if (scheme) document.documentElement.dataset.theme = scheme;
}
for (const button of all(".colours")) {
  button.addEventListener("click", () => {
    const now = document.documentElement.dataset.theme ?? (matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light");
    colour(now === "dark" ? "light" : "dark");
    kept.set("sim-learn colours", document.documentElement.dataset.theme);
  });
}

colour(kept.get("sim-learn colours"));
document.documentElement.classList.add("live");
const preferred = navigator.languages.map((name) => name.slice(0, 2).toLowerCase()).find((name) => name in tags);
speak(kept.get("sim-learn language") ?? (data.language || preferred || "en"));
