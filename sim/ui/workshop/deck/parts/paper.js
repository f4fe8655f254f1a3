// On paper each slide is a page with a still picture. The speaker's window prints the notes below it.
addEventListener("beforeprint", () => {
  if (root.classList.contains("paper")) return;
  change({ plays: false, at: null });
  root.classList.add("paper");
  slides.forEach(fitText);
  for (const screen of all(".screen")) {
    const picture = drawStill(screen);
    shrink(screen, "--picture", largestPicture);
    picture.refresh();
  }
});

addEventListener("afterprint", () => {
  for (const picture of all(".screen > .picture")) picture.remove();
  root.classList.remove("paper");
  render();
});
