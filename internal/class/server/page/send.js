// The buttons and forms that change a grade or a comment.
import { load } from "./live.js";

let timer;

// tell shows the outcome of a request. An error stays until the next request.
function tell(text, failed) {
  const outcome = document.getElementById("outcome");
  clearTimeout(timer);
  outcome.textContent = text;
  outcome.className = failed ? "warning" : "";
  outcome.hidden = false;
  if (!failed) timer = setTimeout(() => (outcome.hidden = true), 3000);
}

const waiting = new WeakSet(); // buttons and forms whose request has no response yet

// send sends the request that an element stands for. The page then shows the result, as it shows all changes.
async function send(element, request) {
  if (waiting.has(element)) return;
  waiting.add(element);
  try {
    const answer = await fetch(element.dataset.send, request);
    if (answer.ok) tell("Saved.");
    else tell("Not saved: " + (await answer.json()).error + ".", true);
  } catch {
    tell("The class server has not responded. Try again.", true);
  }
  waiting.delete(element);
  if (document.getElementById("board")) load();
}

function click(event) {
  const button = event.target.closest("button[data-send]");
  // Between the two clicks of a double click, the button may have come to stand for the next change.
  if (button && event.detail <= 1) send(button, { method: button.dataset.method });
}

function submit(event) {
  const form = event.target;
  if (!form.dataset.send) return;
  event.preventDefault();
  const mark = {};
  for (const field of form.querySelectorAll("input")) {
    mark[field.name] = field.type === "number" ? field.valueAsNumber : field.value.trim();
  }
  send(form, { method: "PUT", body: JSON.stringify(mark) });
}

export function startSending() {
  document.addEventListener("click", click);
  document.addEventListener("submit", submit);
}
