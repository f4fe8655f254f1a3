// The course speaks the language of the simulator's page, which keeps it under a key of its own.
try {
  const chosen = localStorage.getItem("language") ?? kept.get("sim-learn language") ?? navigator.language;
  speak(chosen.startsWith("zh") ? "zh" : "en");
  for (const button of all(".language")) button.addEventListener("click", () => localStorage.setItem("language", button.dataset.to));
} catch { /* local files may have no storage */ }
