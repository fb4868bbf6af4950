const dark = matchMedia("(prefers-color-scheme: dark)");
let shown;

async function follow() {
  const next = await fetch(dark.matches ? "screen" : "screen?light")
    .then((response) => response.text())
    .catch(() => "<h1>The lecture has ended.</h1>");
  if (next !== shown) document.querySelector("main").innerHTML = next;
  shown = next;
  setTimeout(follow, 250);
}

follow();
