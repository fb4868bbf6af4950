// The script of all pages. They can be read without it, but then they neither update themselves nor save anything.
import { startActions } from "./actions.js";
import { startFeedback } from "./feedback.js";
import { startJoin } from "./join.js";
import { localTimes, logins, startLive } from "./live.js";
import { startTable } from "./table.js";

// takeToken returns the token that a link carries after the #, and removes it from the address bar, which others may
// see. The browser keeps it with the entry in its history, so that the page can be loaded again.
function takeToken() {
  // Links write each & after the # as %26, so that a shell does not interpret it.
  const token = new URLSearchParams(location.hash.slice(1).replaceAll("%26", "&")).get("token");
  if (token) history.replaceState({ hash: location.hash }, "", location.pathname + location.search);
  return token;
}

// enter sends the token of a link with a form, so that the browser gets a cookie.
function enter(form, token) {
  if (!token) return;
  history.replaceState(null, "", location.pathname);
  form.elements.token.value = token;
  form.submit();
}

const token = takeToken();
const form = document.querySelector("#login, #enter");
if (form) enter(form, token);
if (form && !token) logins.postMessage("ended");
const steps = document.getElementById("steps");
if (!steps) history.replaceState(null, "", location.href);
else if (history.state?.hash) startJoin(steps, location.origin + location.pathname + history.state.hash);
// Another link that is opened in the same tab differs only after the #, so the browser does not load the page again.
addEventListener("hashchange", () => (steps || location.hash.includes("token=")) && location.reload());
localTimes();
if (document.getElementById("board")) {
  startActions();
  startFeedback();
  startTable();
  startLive();
}
