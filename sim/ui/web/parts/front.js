// The front page: what this is, three ways in, and the same crash in other databases. It stays until the visitor changes or opens something.
"use strict";
{
  const longest = Math.max(...firstRun.databases.map((one) => one.downtime));
  const isOpen = ({ spec }) => app.link.plain(spec) === app.link.plain(app.spec);

  const rows = firstRun.databases.map((one) => {
    const bar = tag("i");
    bar.style.setProperty("--part", one.downtime / longest);
    const lost = one.lostWrites > 0 && tag("span", "bad", " ", app.said("{n} lost", { n: one.lostWrites }));
    const open = () => {
      one === firstRun.databases[0] ? play.first() : app.open(one.spec);
      scrollTo(0, 0);
    };
    return Object.assign(button("", open, tag("span", "", one.name), tag("b", "", play.lasting(one.downtime), lost), bar), { title: one.runs });
  });
  byId("databases").append(...rows);

  // On a narrow screen the list follows the picture, which would otherwise be out of sight.
  const narrow = matchMedia("(max-width: 900px)"), compare = byId("compare");
  const place = () => narrow.matches ? byId("side").prepend(compare) : byId("front").append(compare);
  narrow.addEventListener("change", place);
  place();

  function draw() {
    if (!app.spec) return;
    firstRun.databases.forEach((one, i) => { rows[i].ariaPressed = isOpen(one); });
    document.body.classList.toggle("front", firstRun.databases.some(isOpen) && !play.canUndo && !play.canRedo);
  }
  for (const event of ["futures", "change"]) app.on(event, draw);

  // After the story's last moment there is a primary again, and the clients still write.
  byId("way-break").onclick = () => {
    if (!play.shown) return;
    stage.visit(page.run.moments.at(-1).at + second / 2);
    const target = byId("picture").querySelector(".leads") ?? byId("picture").querySelector("[data-is=pod]");
    target.dispatchEvent(new MouseEvent("click", { bubbles: true }));
  };
  byId("way-check").onclick = () => app.view("check");
  byId("front-share").onclick = () => byId("share-link").click();
  byId("front-options").onclick = () => byId("options").click();
}
