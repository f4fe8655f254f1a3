// "20 seeds" plays the futures with other chance, and tells the rule from luck.
"use strict";
{
  const seeds = Array.from({ length: 20 }, (_, i) => String(i + 1));
  const known = new Map(); // for each spec without its seed, the summaries by seed
  let workers = []; // they live only while they work, because each takes about 100 MB

  const start = Object.assign(button("", () => workers.length ? stop("Stopped.") : fill()), { id: "seeds-start" }), rows = tag("div", "futures"), hint = tag("p", "note");
  byId("repeat").before(make("section", { id: "seeds" }, tag("div", "head", tag("h2", "", app.said("Luck or rule?")), start, hint), rows));

  const keys = new WeakMap();
  function summariesOf(future) {
    if (!keys.has(future)) keys.set(future, JSON.stringify({ ...future.spec, seed: null }));
    const key = keys.get(future);
    return known.get(key) ?? known.set(key, new Map()).get(key);
  }
  const futures = () => [play.now?.before, play.now].filter(Boolean);
  const missing = () => seeds.flatMap((seed) => futures().filter((f) => !summariesOf(f).has(seed)).map((future) => ({ future, seed })));

  async function fill() {
    const tasks = missing(), mine = workers = Array.from({ length: clamp((navigator.hardwareConcurrency ?? 2) - 1, 2, 4) }, () => simulator.worker());
    mine.about = futures().map(summariesOf);
    app.status(app.said("Running {n} seeds…", { n: seeds.length }));
    draw();
    await Promise.all(mine.map(async (worker) => {
      for (let task; workers === mine && (task = tasks.shift());) {
        const spec = { ...task.future.spec, seed: task.seed };
        try {
          summariesOf(task.future).set(task.seed, await worker.call("summary", { spec }));
        } catch (error) {
          if (workers === mine) stop(), app.fail(error, spec);
        }
        draw();
      }
    }));
    if (workers !== mine) return;
    stop();
    app.status(verdictOf(play.now).map((p) => p.textContent).join(" "));
  }

  function stop(word) {
    for (const worker of workers.splice(0)) worker.stop();
    workers = [];
    if (word) app.status(app.said(word));
    draw();
  }

  // Each question has a sentence for "in none", "in all" and "in some". A question without the first is worth no words if it never happens.
  const questions = [
    [(s) => s.lostWrites > 0, "No write is lost.", "Writes are lost.", "Writes are lost in {k} of {n}.", (s) => s.writes],
    [(s) => s.stuck > 0, "", "A failover never ends.", "A failover never ends in {k} of {n}."],
    [(s) => s.intervention.tone !== "good", "It needs no help.", "It does not recover by itself.", "It does not recover by itself in {k} of {n}."],
    [(s) => !s.pass, "", "An expectation or an invariant fails.", "An expectation or an invariant fails in {k} of {n}."],
  ];
  const heightOf = (s) => s.writes ? s.downtime : s.recovery;

  // verdictOf says what all the seeds so far have in common, and in what they differ.
  function verdictOf(future) {
    const results = [...summariesOf(future).values()], n = results.length, rule = [], luck = [];
    if (n < 2) return [];
    for (const [happens, never, always, sometimes, applies = () => true] of questions) {
      const k = results.filter(happens).length;
      if (applies(results[0])) (k % n ? luck : rule).push(app.say(k === 0 ? never : k === n ? always : sometimes, { k, n }));
    }
    const range = (of, say, one, several) => {
      const [least, most] = [Math.min, Math.max].map((end) => end(...results.map(of)));
      if (most) say(least) === say(most) ? rule.push(app.say(one, { n: say(most) })) : luck.push(app.say(several, { least: say(least), most: say(most) }));
    };
    range((s) => s.failovers, String, "Failovers: {n}.", "Failovers: {least} to {most}.");
    if (results[0].writes) range(heightOf, play.lasting, "The longest outage is {n}.", "The longest outage is {least} to {most}.");
    else if (results.some(heightOf)) range(heightOf, play.lasting, "Recovery takes {n}.", "Recovery takes {least} to {most}.");
    else { // without writes and failovers, the summary has the downtime only in words
      const told = [...new Set(results.map((s) => s.figures[0].value))];
      (told.length > 1 ? luck : rule).push(app.say("Downtime: {told}.", { told: told.slice(0, 4).join(" / ") + (told.length > 4 ? " / …" : "") }));
    }
    const line = (title, sentences) => tag("p", "", tag("b", "", app.say(title, { n })), " ", sentences.filter(Boolean).join(" ") || app.say("Nothing that is measured here."));
    return [line("Rule, in all {n}:", rule), line("Luck:", luck)];
  }

  function barOf(future, seed, most) {
    const s = summariesOf(future).get(seed), bad = s && (s.lostWrites > 0 || s.stuck > 0 || s.tone === "bad");
    const bar = button(s ? "is-" + (bad ? "bad" : s.tone) : "absent", () => play.reseed(seed, future), tag("i", "", bad && "✗"), tag("small", "", seed));
    bar.style.setProperty("--part", !s ? 0 : most ? heightOf(s) / most : 0.4);
    bar.dataset.keep = `seed ${future === play.now} ${seed}`;
    const height = s && heightOf(s) > 0 && app.say(s.writes ? "The longest outage is {n}." : "Recovery takes {n}.", { n: play.lasting(heightOf(s)) });
    bar.title = bar.ariaLabel = [app.say("Seed {seed}:", { seed }), height, s?.headline ?? "…"].filter(Boolean).join(" ");
    return Object.assign(bar, { tabIndex: seed === (seeds.includes(future.spec.seed) ? future.spec.seed : "1") ? 0 : -1, ariaCurrent: future === play.shown && seed === future.spec.seed ? "true" : null });
  }

  function draw() {
    if (!play.now) return;
    const both = futures(), results = both.flatMap((f) => [...summariesOf(f).values()]), most = Math.max(0, ...results.map(heightOf));
    start.textContent = workers.length ? app.say("Stop") : app.say("{n} seeds", { n: seeds.length });
    start.hidden = !workers.length && !missing().length;
    const shown = workers.length || summariesOf(play.now).size ? both : [], commanded = shown.some((f) => f.spec.commands?.length);
    rows.replaceChildren(...shown.map((future) => tag("div", "seeds", both.length > 1 && tag("h3", "", app.said(future === play.now ? "Now" : "Before")),
      tag("div", "bars-of-seeds", seeds.map((seed) => barOf(future, seed, most))), verdictOf(future))));
    hint.replaceChildren(app.say(!shown.length ? "This was one run. Other seeds give other timing." : !most ? "Click a seed to watch it."
      : !results[0].writes ? "A bar is a seed's recovery time. Click one to watch it." : "A bar is a seed's longest outage. Click one to watch it."));
    if (commanded) rows.append(tag("p", "note", app.said("Your commands keep their instants and their words in every seed.")));
  }

  rows.addEventListener("keydown", (e) => {
    const next = { ArrowLeft: e.target.previousElementSibling, ArrowRight: e.target.nextElementSibling }[e.key];
    if (next) e.preventDefault(), next.focus();
  });
  app.on("futures", () => {
    const about = futures().map(summariesOf);
    if (workers.length && (about.length !== workers.about.length || about.some((one, i) => one !== workers.about[i]))) stop();
    draw();
  });
}
