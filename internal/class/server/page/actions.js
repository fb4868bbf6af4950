// The buttons that accept or undo a grade. The outcome takes the place and the focus of its button, so that a second
// tap or a second Enter cannot reach the button for the next change.
import { propose } from "./feedback.js";
import { loadAll } from "./live.js";
import { button, element, send } from "./send.js";

const inWords = (mark) => `${mark.points} of ${mark.worth} points (${mark.reason})`;

function showUndone(note, { marks: [mark], restored }) {
  note.textContent = `Undid the grade ${inWords(mark)}.`;
  if (restored) note.append(` That restored the grade ${inWords(restored)}.`);
  const form = note.closest("td").querySelector("form");
  note.after(button("Enter it again", () => propose(form, mark)));
}

function clearFailures(parent) {
  for (const note of parent?.querySelectorAll(".done .failed") ?? []) note.remove();
}

// act sends a request, and adds its outcome to the notes of an exercise. The address names the grade that was shown, so
// the same request can be sent again safely.
async function act(notes, request) {
  clearFailures(notes);
  const note = Object.assign(element("p", "Saving…"), { className: "waiting", tabIndex: -1 });
  notes.append(note);
  note.focus({ preventScroll: true });

  const { result, refusal } = await send(request.send, request.method);
  note.className = result ? "" : "failed";
  if (result?.marks) showUndone(note, result);
  else if (result) note.textContent = request.done;
  else if (refusal) note.textContent = `Nothing was changed: ${refusal}.`;
  else note.textContent = `The class server has not confirmed “${request.label}”.`;
  if (!result && !refusal) note.append(button("Try again", () => act(notes, request)));
  delete notes.dataset.state;
  loadAll();
}

function press(event) {
  const pressed = event.target.closest("button[data-send]");
  if (!pressed || event.detail > 1) return;
  const notes = pressed.parentElement.querySelector(".done");
  if (notes.querySelector(".waiting")) return;

  // After an undo, even an unconfirmed one, the button may stand for the grade before it.
  const request = { ...pressed.dataset, label: pressed.textContent };
  if (request.key === "undo") {
    const isAnother = notes.dataset.undo && notes.dataset.undo !== request.send;
    if (isAnother && !confirm(`This is not the grade of your last undo. ${request.label}?`)) return;
    notes.dataset.undo = request.send;
  }
  act(notes, request);
}

// clearOutdated removes the notes of each exercise whose grade has changed since the first update after them.
function clearOutdated() {
  for (const notes of document.querySelectorAll(".done:not(:has(.waiting))")) {
    const { state } = notes.parentElement.dataset;
    if ((notes.dataset.state ?? state) !== state) notes.replaceChildren();
    notes.dataset.state = state;
  }
}

export function startActions() {
  document.addEventListener("click", press);
  document.addEventListener("submit", (event) => clearFailures(event.target.closest("td")));
  document.addEventListener("updated", clearOutdated);
}
