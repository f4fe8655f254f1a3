// How far the check of the learner's own file has got, and what it found. judged.show takes what is new, and draws all of it again.
const judged = (() => {
  let now = {}; // {stages, running, outdated, note, error, lack, answer, link}: answer is that of the call "solve", lack the error of the second download
  const element = (name, className, ...children) => make(name, { className }, ...children.flat().filter(Boolean));
  const english = (name, text) => make(name, { lang: "en", textContent: text });
  const names = () => ({ seed: say("solve-seed"), search: say("solve-search"), drill: say("solve-drill"), advice: say("solve-advice") });
  const signs = { good: "✓ ", bad: "✗ ", running: "… ", "": "" };
  const chip = (tone, text) => element("li", tone, signs[tone] + text);

  // chips shows each run, and how far the drills and their advice have got. A drill runs once for each pod or node that it can hit.
  // A check ends at its first failure, so all before the last stage went well.
  function chips({ stages = [], running, answer }) {
    return stages.flatMap(({ kind, number, of }, i) => {
      const last = i === stages.length - 1, name = names()[kind];
      const drills = kind === "drill", advice = kind === "advice";
      if ((drills || advice) && last && running) return chip("running", `${name} ${Math.floor(100 * (number - 1) / of)}%`);
      if (advice) return [];
      if (drills) return chip(!answer ? "" : answer.solved ? "good" : "bad", name);
      const present = !last ? "good" : running ? "running" : !answer ? "" : answer.runFailed ? "bad" : "good";
      return Array.from({ length: of }, (_, n) => chip(n + 1 < number ? "good" : n + 1 === number ? present : "", `${name} ${n + 1}`));
    });
  }

  function point({ name, holds, open, why, reason, try: lines }) {
    const [tone, sign] = holds ? ["good", "✓ "] : open ? ["soft", "? "] : ["bad", "✗ "];
    return element("li", tone, sign + name[language], why && [make("br"), element("small", "", reason[language])], lines && english("pre", lines.join("\n")));
  }

  function verdict({ solved, headline, points, drills, usual }, link) {
    return [
      element("p", "verdict " + (solved ? "good" : "bad"), solved ? "✓ " : "✗ ", element("span", "", headline[language])),
      usual && element("p", "usual", element("b", "", say("solve-usual") + usual.says[language]), make("br"), usual.reply[language]),
      drills.length && english("pre", drills.join("\n")),
      element("ul", "checks", points.map(point)),
      link && element("p", "", make("a", { id: "watch-run", className: "button", href: link, target: "_blank", textContent: say("solve-watch") })),
    ];
  }

  function refusal({ stopped, bug, problems = [], what, message, details }) {
    if (stopped) return [element("p", "soft", say("solve-stopped"))];
    if (bug) return [element("p", "bad", say("solve-bug")), english("pre", `${what}\n${details ?? ""}`)];
    if (problems.length) return [element("p", "bad", say("solve-mistakes"))]; // the editor lists them
    return [element("p", "bad", say("solve-failed"), " ", english("small", what ?? message))];
  }

  function words({ running, note, error, answer, link }) {
    if (running) return [element("p", "soft", simulator.ready ? say("solve-checking") : say("solve-waiting"))];
    if (note) return [element("p", "soft", say(note))];
    return error ? refusal(error) : answer ? verdict(answer, link) : [];
  }

  function show(changes = {}) {
    Object.assign(now, changes);
    const told = [...words(now), now.lack && element("p", "lack", now.lack.what, " ", say("solve-lacks"))].filter(Boolean);
    byId("judged").hidden = !told.length;
    byId("runs").replaceChildren(...chips(now));
    byId("verdict").replaceChildren(...told, ...now.outdated && now.answer ? [element("p", "soft", say("solve-outdated"))] : []);
  }

  // anew replaces what is shown, and announces it.
  function anew(state) {
    now = state;
    show();
    byId("said").textContent = byId("verdict").firstChild?.textContent ?? "";
    byId("judged").scrollIntoView({ block: "nearest" });
  }

  addEventListener("spoken", () => show());
  return { show, anew };
})();
