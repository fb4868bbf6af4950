const dark = matchMedia("(prefers-color-scheme: dark)");
let shown;

async function follow() {
  const next = await fetch(dark.matches ? "screen" : "screen?light")
    .then((response) => response.text())
    .catch(() => "<h1>The lecture has ended. If you start it again, this page continues.</h1>");
  if (next !== shown) document.querySelector("main").innerHTML = next;
  shown = next;
  document.getElementById("clicker").hidden = !document.hasFocus(); // then the clicker's keys would arrive here
  setTimeout(follow, 250);
}

follow();
