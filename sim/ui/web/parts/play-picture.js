// Makes the picture something to act on: its things are buttons, the first visit invites a click, and steps are linked with the time axis.
"use strict";
{
  const picture = byId("picture"), clusterOf = (element) => element.closest(".site")?.querySelector("[data-is=cluster]").dataset.name ?? "";
  const thingOf = (element) => ({ kind: element.dataset.is, name: element.dataset.name, cluster: clusterOf(element) });
  const visible = (element) => element.checkVisibility({ visibilityProperty: true });
  const handleOf = (element) => element.dataset.is === "node" ? element.querySelector("header") : element; // a node holds other buttons
  const handles = () => all("[role=button]", picture).filter(visible);
  let current = null; // the key of the thing that Tab reaches

  // The picture makes new elements whenever the cluster changes.
  function equip() {
    const fresh = all("[data-is]", picture).filter((element) => handleOf(element) && !handleOf(element).role); // a node is empty until its first frame
    if (!fresh.length) return;
    for (const element of fresh) {
      Object.assign(handleOf(element), { role: "button", ariaHasPopup: "dialog" }).dataset.keep = Object.values(thingOf(element)).join(" ");
    }
    rove();
  }

  function rove() {
    const diagram = picture.querySelector(":scope.has-diagram > .diagram"), things = all("[role=button]", picture);
    const shown = diagram ? all(":is(.diagram, .clients, .faults) [role=button]", picture) : things;
    const stop = shown.find((thing) => thing.dataset.keep === current) ??
      [".leads", "[data-is=pod]", "header", "*"].flatMap((kind) => shown.filter((thing) => thing.matches(kind)))[0];
    for (const thing of things) thing.tabIndex = thing === stop ? 0 : -1;
  }

  picture.addEventListener("focusin", (e) => {
    current = e.target.dataset.keep ?? current;
    rove();
  });

  // nearest returns the thing that lies next to another one in a direction.
  function nearest(from, [dx, dy]) {
    const centre = (element) => { const box = element.getBoundingClientRect(); return [box.left + box.width / 2, box.top + box.height / 2]; };
    const [x, y] = centre(from), costs = handles().map((thing) => {
      const [tx, ty] = centre(thing), along = (tx - x) * dx + (ty - y) * dy, across = Math.abs((tx - x) * dy) + Math.abs((ty - y) * dx);
      return { thing, cost: along > 4 ? along + (dx ? 6 : .3) * across : Infinity };
    });
    return costs.filter((c) => c.cost < Infinity).sort((a, b) => a.cost - b.cost)[0]?.thing;
  }

  picture.addEventListener("keydown", (e) => {
    const direction = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] }[e.key], onThing = e.target.role === "button";
    if (e.ctrlKey || e.metaKey || e.altKey || e.target.matches("button")) return;
    if (e.key === "Enter" || onThing && e.key === " ") open(onThing ? e.target : picture.querySelector("[role=button][tabindex='0']"));
    else if (direction && onThing) nearest(e.target, direction)?.focus();
    else return;
    e.preventDefault();
    e.stopPropagation();
  });

  // linkOf returns what a line stands for. A line from a Service to a pod is the way of that Service's first client.
  function linkOf(path) {
    const { client, service, pod } = path.dataset, cluster = clusterOf(path), { film } = page.run;
    const { clients, services } = film.clusters?.find((one) => one.name === cluster).film ?? film, user = clients.find((c) => services[c.service] === service);
    if (client) return { kind: "client", name: client, cluster };
    return user ? { kind: "link", name: "client " + user.name, to: pod, cluster } : { kind: "service", name: service, cluster };
  }

  // lineAt returns the line that passes within a few pixels of the pointer.
  function lineAt({ clientX, clientY, target }) {
    if (target.closest("[role=button], button, .has-diagram")) return null;
    return all(".link:not(.idle)", picture).find((path) => {
      const box = path.ownerSVGElement.getBoundingClientRect(), long = path.getTotalLength();
      for (let gone = 0; gone < long; gone += 6) {
        const { x, y } = path.getPointAtLength(gone);
        if (Math.hypot(box.left + x - clientX, box.top + y - clientY) < 7) return true;
      }
      return false;
    });
  }

  // play.things lists all that the picture has at this instant, with the StatefulSets of its pods.
  play.things = () => {
    const drawn = all("[data-is]", picture).filter((element) => !element.matches(".missing")).map(thingOf);
    const sets = drawn.filter((t) => t.kind === "pod" && /-\d{1,3}$/.test(t.name)).map((t) => ({ ...t, kind: "statefulset", name: t.name.replace(/-\d+$/, "") }));
    return [...new Map([...drawn, ...sets, ...all(".link", picture).map(linkOf)].map((thing) => [JSON.stringify(thing), thing])).values()];
  };

  // play.outline marks the thing that the menu is about.
  play.outline = (thing) => {
    for (const element of all("[data-is]", picture)) element.classList.toggle("chosen", JSON.stringify(thingOf(element)) === JSON.stringify(thing));
  };

  function open(target) {
    const element = target?.closest("[data-is]");
    if (element) play.menu(thingOf(element), handleOf(element).getBoundingClientRect(), handleOf(element));
  }

  // Playback pauses as the pointer goes down, or the thing might be gone before the click. A finger that scrolls lets it go on.
  let paused = false;
  picture.addEventListener("pointerdown", (e) => {
    paused = Boolean(stage.playing) && !e.button && Boolean(e.target.closest("[data-is]") ?? lineAt(e));
    if (paused) stage.stop();
  });
  picture.addEventListener("pointercancel", () => paused && !stage.playing && stage.play());
  picture.addEventListener("pointermove", (e) => {
    const line = e.pointerType === "mouse" && lineAt(e);
    for (const path of all(".link", picture)) path.classList.toggle("pointed", path === line);
    picture.classList.toggle("pointing", Boolean(line));
  });
  picture.addEventListener("click", (e) => {
    const line = lineAt(e);
    line ? play.menu(linkOf(line), new DOMRect(e.clientX, e.clientY), picture) : open(e.target);
  });

  picture.addEventListener("subject", () => { equip(); rove(); invite(); });

  // Moving the partition's line gives the command that one could also type.
  picture.dataset.movable = "";
  picture.addEventListener("partition", async ({ detail: { set, partition }, target }) => {
    const line = `set partition ${set} ${partition}`, at = Math.min(stage.at, page.run.length);
    stage.stop();
    const cluster = clusterOf(target);
    const reply = await play.act({ line, at, cluster }, { text: "{line} at {at}…", line, at: clock(at) });
    if (reply?.refusal) app.status(app.say("Refused: {why}", { why: reply.refusal }));
    // The new run has a new picture, whose line takes over the focus.
    all(".partition-line", picture).find((other) => other.ariaLabel === target.ariaLabel)?.focus({ preventScroll: true });
  });

  // The invitation hangs under the primary. It goes for good with the first change.
  const primaryNow = () => picture.querySelector(".leads") ?? picture.querySelector(".promoted");
  const invitation = Object.assign(button("", () => open(primaryNow() ?? picture.querySelector("[data-is=pod]"))), { id: "invitation", hidden: true, tabIndex: -1 });
  picture.after(invitation);
  let invited = null; // the first future

  // Placing it takes a layout, so during playback it moves only if the primary has.
  function invite(always = true) {
    const hidden = !invited || picture.matches(".has-diagram") || play.shown !== invited, primary = !hidden && primaryNow();
    if (!always && primary === invitation.under) return;
    Object.assign(invitation, { hidden, under: primary });
    for (const thing of all(".thing", picture)) thing.classList.toggle("invited", thing === primary);
    if (invitation.hidden) return;
    const text = app.say(primary ? "Click the primary, and choose “kill”" : "Wait for the new primary. Then kill it.");
    if (invitation.textContent !== text) invitation.textContent = text;
    const around = picture.getBoundingClientRect(), box = (primary || picture).getBoundingClientRect();
    const x = primary ? box.left + box.width / 2 - around.left : around.width / 2, left = clamp(x - invitation.offsetWidth / 2, 6, around.width - invitation.offsetWidth - 6);
    invitation.classList.toggle("points", Boolean(primary));
    invitation.style.cssText = `left: ${left}px; --tip: ${x - left}px`;
  }

  // The first visit begins inside the outage, and pauses when all is well again: the clients still write then, so a kill has something to show.
  app.on("first", () => {
    const { worst, moments } = page.run, recovered = moments.findLast((m) => m.at > worst && m.at < worst + 10 * second) ?? moments.at(-1);
    invited = play.shown;
    play.watch(worst + 0.3 * second, recovered.at, moments.at(-1).at + second / 2);
  });
  app.on("futures", () => { if (play.now !== invited) invited = null; invite(); });
  stage.addEventListener("change", () => { equip(); if (invited) invite(false); });
  new ResizeObserver(() => invited && invite()).observe(picture);

  // Steps of the scenario, on the time axis.
  const marker = make("i", { id: "marker", hidden: true });
  byId("strip").after(marker);
  app.mark = (at) => {
    marker.hidden = !play.shown || at === null || at < 0;
    if (!play.shown) return;
    marker.style.left = percent(Math.min(at ?? 0, page.length), page.length);
    chart.pointed = marker.hidden ? null : at;
    chart.now();
  };

  let pointed = null;
  function pointAt(at, near = 0) {
    const away = (step) => Math.abs(step.at - at), steps = at === null ? [] : app.result.steps;
    const step = steps.filter((one) => one.at >= 0 && away(one) <= near).sort((a, b) => away(a) - away(b))[0] ?? null;
    if (step === pointed) return;
    pointed = step;
    app.mark(step?.at ?? null);
    app.emit("step", { step });
  }

  const strip = byId("strip").parentNode, list = byId("moments");
  strip.addEventListener("pointermove", (e) => {
    const box = strip.getBoundingClientRect();
    pointAt((e.clientX - box.left) / box.width * page.length, 8 / box.width * page.length);
  });
  frame.addEventListener("pointermove", (e) => pointAt(chart.instantAt(e.clientX), 8 / lanes.getBoundingClientRect().width * chart.long));
  for (const type of ["pointerover", "focusin"]) {
    list.addEventListener(type, (e) => {
      const moment = page.run.moments[all("ol > li", list).indexOf(e.target.closest("li"))];
      pointAt(moment?.cause || moment?.own ? moment.at : null, second);
    });
  }
  for (const element of [strip, frame, list]) for (const type of ["pointerleave", "focusout"]) element.addEventListener(type, () => pointAt(null));
}
