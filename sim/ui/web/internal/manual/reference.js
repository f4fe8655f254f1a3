// The search of the reference. It hides the entries that lack one of the words; without it, the page shows them all.
"use strict";
(() => {
  const search = document.querySelector(".search");
  const input = search.querySelector("input");
  const entries = [...document.querySelectorAll("article")].map((element) => ({
    element,
    text: [element.dataset.words, ...[...element.firstElementChild.querySelectorAll("h3, p, dd")].map((part) => part.textContent)].join(" ").toLowerCase(),
  }));

  function filter() {
    const words = input.value.toLowerCase().split(/\s+/).filter(Boolean);
    const found = entries.filter(({ text }) => words.every((word) => text.includes(word)));
    const shown = new Set();
    for (const { element } of found) {
      for (const part of element.querySelectorAll("article")) shown.add(part);
      for (let around = element; around; around = around.parentElement) shown.add(around);
    }
    for (const element of document.querySelectorAll("section, article")) element.hidden = words.length > 0 && !shown.has(element);
    search.querySelector("output").value = words.length === 0 ? "" : `${found.length || "Nothing"} found`;
  }

  input.addEventListener("input", filter);
  // A link may lead to what the search has hidden.
  document.querySelector("main").addEventListener("click", (event) => {
    const link = event.target.closest('a[href^="#"]');
    if (link && document.getElementById(decodeURIComponent(link.hash.slice(1)))?.hidden) {
      input.value = "";
      filter();
    }
  });
  search.hidden = false;
})();
