// The answer to "why is this stuck?".
"use strict";
{
  function cureOf(cure, trying, apply) {
    const [tone, word] = cure.loses ? ["warn", "tried: it loses data"] : cure.tried ? ["good", "tried"] : ["plain", trying && cure.runs ? "trying…" : "not tried"];
    const take = cure.runs && button("", apply, app.said("Apply"));
    if (take) take.dataset.keep = "cure " + cure.line;
    const beyond = cure.tried && !cure.runs && tag("p", "note", app.said("The page cannot apply a cure that needs a new manifest. Make the change under Edit."));
    const runbook = cure.runbook && tag("pre", "runbook", cure.runbook);
    return tag("li", "", sign(tone), tag("div", "", tag("code", "", cure.line), tag("p", "note", tag("b", tone, app.said(word)), cure.note && " · " + cure.note), runbook, beyond), take);
  }

  function findingOf(finding, trying, apply) {
    const { headline, details, because, cures, inVain, chain, rule, source } = finding;
    return tag("article", "finding", tag("h3", "", headline), details.map((text) => tag("p", "", text)), because && tag("p", "note", app.said("Cause:"), " ", because),
      tag("ul", "cures", cures.map((cure) => cureOf(cure, trying, () => apply(cure, finding))),
        inVain.map((text) => tag("li", "", sign("bad"), tag("p", "note", tag("b", "bad", app.said("tried in vain")), " ", text)))),
      (rule || chain.length > 0) && tag("details", "", tag("summary", "", app.said("The rule, and how it came to this")), rule && tag("p", "", rule), source && tag("p", "note", source),
        chain.map((link) => tag("p", "note", tag("time", "", clock(link.at)), " ", tag("b", "", link.actor), " ", link.what))));
  }

  // play.findings returns the elements for an answer of "why" or "cures". apply gets a cure and its finding.
  play.findings = (told, trying, apply) => [
    told.intro && tag("p", "note", told.intro), !told.findings.length && tag("p", "", told.fine),
    ...told.findings.map((finding) => findingOf(finding, trying, apply)), ...told.notes.map((text) => tag("p", "note", text)),
  ];
}
