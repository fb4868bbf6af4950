// The buttons that accept or undo a grade. The outcome takes the place and the focus of its button, so that a second
// tap or a second Enter cannot reach the button for the next change.
import { propose } from "./feedback.js";
import { load } from "./live.js";
import { button, element, send } from "./send.js";

const inWords = (mark) => `${mark.points} of ${mark.worth} points (${mark.reason})`;

function showUndone(note, { marks: [mark], restored }) {
  note.classList.add("undone");
  note.textContent = `Undid the grade ${inWords(mark)}.`;
  if (restored) note.append(` The earlier grade ${inWords(restored)} applies again.`);
  const form = note.closest("td").querySelector("form");
  note.after(button("Enter it again", () => propose(form, mark)));
}

async function act(event) {
  const pressed = event.target.closest("button[data-send]");
  if (!pressed || event.detail > 1) return;
  const notes = pressed.parentElement.querySelector(".done");
  if (notes.querySelector(".waiting")) return;
  // The page may have moved between two taps.
  if (pressed.dataset.key === "undo" && notes.querySelector(".undone") && !confirm(pressed.textContent + ", too?")) return;

  const { send: address, method, done } = pressed.dataset;
  const note = Object.assign(element("p", "Saving…"), { className: "waiting", tabIndex: -1 });
  notes.append(note);
  note.focus({ preventScroll: true });
  const { result, refusal } = await send(address, method);
  note.className = result ? "" : "failed";
  if (result?.marks) showUndone(note, result);
  else if (result) note.textContent = done;
  else if (refusal) note.textContent = `Not saved: ${refusal}.`;
  else note.textContent = "The class server has not confirmed this. Check the grade, and try again.";
  load();
}

export function startActions() {
  document.addEventListener("click", act);
}
