// The list of events. Its filter stays as it is when the run changes.
const filter = { words: "", level: 0 };

function eventList(run) {
  const story = eventsOf(run), headlines = new Map(page.data.runs[run].details.headlines?.map((line) => [line.seq, line])), portion = 200;
  const sizes = [0, 1, 2].map((level) => story.events.filter((e) => e.level <= level).length + (level === 2 && story.packed ? story.more : 0));
  const input = make("input", { type: "search", placeholder: "mysql-0, lease…", autocomplete: "off", value: filter.words });
  const select = make("select", {}, ...["headlines", "with all writes", "everything"].map((name, level) => new Option(`${name} (${sizes[level].toLocaleString("en")})`, level, false, level === filter.level)));
  const list = tag("ol", "lines"), note = Object.assign(tag("p", "note"), page.hosted ? { ariaLive: "polite" } : { role: "status" }), end = make("span", { tabIndex: -1 });
  const textOf = (e) => (filter.level === 0 && headlines.get(e.seq)?.text) || e.text;
  let found = [];

  const more = button("more", () => {
    list.append(...found.slice(list.children.length, list.children.length + portion).map((e) => tag("li", headlines.get(e.seq)?.tone ?? "level" + e.level, link(run, e, textOf(e)))));
    more.hidden = list.children.length >= found.length;
  }, "Show more");
  const refill = async () => {
    Object.assign(filter, { words: input.value, level: +select.value });
    const complete = filter.level < 2 || await story.whole(); // the user may change the filter during decompression
    const words = filter.words.toLowerCase().split(/\s+/).filter(Boolean);
    found = story.events.filter((e) => e.level <= filter.level && words.every((word) => (e.actor + " " + textOf(e)).toLowerCase().includes(word)));
    note.textContent = count(found.length, "event") + (complete ? "" : ". To keep this page small, most messages of this run are left out. Run it alone to get them.");
    list.replaceChildren();
    more.onclick();
  };
  input.oninput = select.onchange = refill;
  refill();
  return tag("section", "events", tag("div", "head", tag("h2", "", side(run), "Events"), tag("div", "tools", tag("label", "", "Find ", input), tag("label", "", "Show ", select))),
    note, button("skip", () => end.focus(), "Skip the events"), list, more, end);
}
