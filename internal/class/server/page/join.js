// The join page. The server writes the steps for the student's link, system and name.

// startJoin fills the form with the steps, and keeps them up to date.
export function startJoin(form, link) {
  const problem = document.getElementById("problem");
  let latest = 0;

  // load replaces the whole form, or only the element with an ID, so that the field for the name keeps the focus.
  async function load(id) {
    const mine = ++latest;
    const body = new URLSearchParams(new FormData(form));
    body.set("link", link);
    let steps, reason;
    try {
      const answer = await fetch("/join", { method: "POST", body });
      if (answer.ok) steps = new DOMParser().parseFromString(await answer.text(), "text/html");
      else reason = (await answer.json()).error;
    } catch {
      reason = "the class server cannot be reached; load the page again";
    }
    if (mine !== latest) return;
    problem.hidden = Boolean(steps);
    if (!steps) problem.textContent = "The steps cannot be shown: " + reason + ".";
    else if (id) document.getElementById(id).replaceWith(steps.getElementById(id));
    else form.replaceChildren(...steps.body.childNodes);
  }

  form.addEventListener("submit", (event) => event.preventDefault());
  form.addEventListener("input", async (event) => {
    if (event.target.id === "name") return load("joining");
    await load();
    form.elements.system.focus();
  });
  load();
}
