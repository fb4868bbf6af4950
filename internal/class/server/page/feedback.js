// The form with the comment and the grade of an exercise. The default values of its fields are what the server has.
// What the instructor types is a draft, which is kept outside the form until the server has it.
import { load } from "./live.js";
import { button, element, send } from "./send.js";

// A form has two parts. Only an edited part is sent, with the version of it that the instructor had seen.
const parts = {
  grade: { fields: ["points", "reason"], version: (form) => form.dataset.grade },
  comment: { fields: ["comment"], version: (form) => form.elements.comment.defaultValue },
};

// states has the state of each form that was used, by its address:
//   drafts: { typed, seen } for each edited part. typed has the values of its fields, and seen a version.
//   outcome: { text, failed, versions } of the last request. A success applies as long as the versions do.
const states = new Map();

function stateOf(form) {
  const { send: address, exercise } = form.dataset;
  if (!states.has(address)) states.set(address, { exercise, drafts: new Map(), outcome: null, isSending: false });
  return states.get(address);
}

const forms = () => [...document.querySelectorAll("form[data-send]")];
const hasDrafts = () => [...states.values()].some((state) => state.drafts.size > 0);
const stored = (form, part) => parts[part].fields.map((name) => form.elements[name].defaultValue);
const versions = (form) => JSON.stringify(Object.values(parts).map((part) => part.version(form)));

function inWords(part, [first, reason]) {
  if (!first && !reason) return "none";
  return part === "comment" ? `“${first}”` : `${first} (${reason})`;
}

// fill replaces the children of an element, unless their text stays the same: one of them may be in use.
function fill(parent, children) {
  if (parent.textContent !== children.map((child) => child.textContent).join("")) parent.replaceChildren(...children);
}

// show makes a form show its drafts, and otherwise what the server has.
function show(form) {
  const state = stateOf(form);
  for (const [part, { fields }] of Object.entries(parts)) {
    const values = state.drafts.get(part)?.typed ?? stored(form, part);
    if (!state.isSending && stored(form, part).every((value, i) => value === values[i])) state.drafts.delete(part);
    fields.forEach((name, i) => {
      if (form.elements[name].value !== values[i]) form.elements[name].value = values[i];
    });
  }

  const isUnsaved = state.drafts.size > 0;
  if (state.outcome?.failed ? !isUnsaved : state.outcome?.versions !== versions(form)) state.outcome = null;
  const line = form.querySelector(".outcome");
  let text = isUnsaved ? "Not saved yet." : "";
  if (state.isSending) text = "Saving…";
  else if (state.outcome && state.outcome.failed === isUnsaved) text = state.outcome.text;
  if (line.textContent !== text) line.textContent = text;
  line.classList.toggle("failed", Boolean(state.outcome?.failed));
  line.classList.toggle("unsaved", isUnsaved);
  fill(form.querySelector(".conflict"), state.isSending ? [] : conflictsOf(form));
}

// conflictsOf returns what has changed on the server behind the drafts, with the two ways to go on.
function conflictsOf(form) {
  const { drafts } = stateOf(form);
  const changed = () => [...drafts.keys()].filter((part) => drafts.get(part).seen !== parts[part].version(form));
  if (changed().length === 0) return [];

  const tell = (part) => `The ${part} was changed while you were editing it. It is now: ${inWords(part, stored(form, part))}`;
  const replace = button("Replace it with mine", () => {
    for (const part of changed()) drafts.get(part).seen = parts[part].version(form);
    save(form);
  });
  const discard = button("Discard mine", () => {
    for (const part of changed()) drafts.delete(part);
    stateOf(form).outcome = null;
    show(form);
  });
  return [...changed().map((part) => element("p", tell(part))), replace, discard];
}

// showOrphans shows the drafts whose form is gone, for example because the student was removed.
function showOrphans() {
  const present = new Set(forms().map((form) => form.dataset.send));
  const lines = [];
  for (const [address, { exercise, drafts }] of states) {
    if (present.has(address)) continue;
    for (const [part, { typed }] of drafts) {
      lines.push(element("p", `Not saved, because its form is gone: your ${part} for ${exercise}, ${inWords(part, typed)}`));
    }
  }
  fill(document.getElementById("orphans"), lines);
}

function showAll() {
  const relogin = document.getElementById("relogin");
  for (const form of forms()) {
    show(form);
    if (!relogin.hidden && stateOf(form).drafts.size > 0) reveal(form);
  }
  relogin.hidden = true;
  showOrphans();
}

function reveal(form) {
  form.closest("details")?.setAttribute("open", "");
  form.scrollIntoView({ block: "nearest" });
}

function edit(form, part) {
  const state = stateOf(form);
  const seen = state.drafts.get(part)?.seen ?? parts[part].version(form);
  state.drafts.set(part, { seen, typed: parts[part].fields.map((name) => form.elements[name].value) });
  state.outcome = null;
  show(form);
}

// propose enters a grade into a form, without saving it. It leaves a grade that the instructor is typing alone.
export function propose(form, { points, reason }) {
  if (!stateOf(form).drafts.has("grade")) {
    form.elements.points.value = points;
    form.elements.reason.value = reason;
    edit(form, "grade");
  }
  reveal(form);
}

// requestOf returns { body } with the request for some drafts, or { refusal }.
function requestOf(drafts) {
  const typed = (part) => drafts.get(part).typed.map((text) => text.replaceAll("\t", " ").trim());
  const body = { seen: { grade: drafts.get("grade")?.seen, comment: drafts.get("comment")?.seen } };
  if (drafts.has("comment")) [body.comment] = typed("comment");
  if (!drafts.has("grade")) return { body };

  const [points, reason] = typed("grade");
  if (!points && !reason) return { refusal: "the grade is empty; to remove a grade, undo it on the student's page" };
  if (!/^(\d+[.,]?\d*|[.,]\d+)$/.test(points)) return { refusal: "a grade needs points, such as 2 or 0.5" };
  body.grade = { points: Number(points.replace(",", ".")), reason };
  return { body };
}

// accept takes over the server's response to some drafts. What was typed since then stays a draft.
function accept(form, sent, { grade, grade_id: id, comment }) {
  const state = stateOf(form);
  if (sent.has("comment")) form.elements.comment.defaultValue = comment;
  if (sent.has("grade")) {
    form.dataset.grade = id;
    form.elements.points.defaultValue = grade?.points ?? "";
    form.elements.reason.defaultValue = grade?.reason ?? "";
  }
  for (const [part, draft] of sent) {
    if (state.drafts.get(part) === draft) state.drafts.delete(part);
    else if (state.drafts.has(part)) state.drafts.get(part).seen = parts[part].version(form);
  }
  const names = Object.keys(parts).filter((part) => sent.has(part));
  state.outcome = { text: `Saved the ${names.join(" and the ")}.`, failed: false, versions: versions(form) };
}

async function save(form) {
  const state = stateOf(form);
  if (state.isSending || state.drafts.size === 0) return;
  const sent = new Map(state.drafts);
  const request = requestOf(sent);
  state.isSending = true;
  state.outcome = null;
  show(form);
  const { result, refusal } = request.body ? await send(form.dataset.send, "PATCH", request.body) : request;
  state.isSending = false;

  if (result) accept(form, sent, result);
  else if (refusal) state.outcome = { text: `Not saved: ${refusal}.`, failed: true };
  else state.outcome = { text: "Not saved yet: the class server has not confirmed it. Try again.", failed: true };
  show(form);
  load();
}

async function logIn(form) {
  const line = form.querySelector(".outcome");
  const request = { method: "POST", body: new URLSearchParams(new FormData(form)), redirect: "manual" };
  const answer = await fetch("/login", request).catch(() => null);
  form.reset();
  if (answer?.type === "opaqueredirect") line.textContent = "";
  else if (answer?.status === 401) line.textContent = "That is not the instructor's token or link.";
  else line.textContent = "The class server has not responded. Try again.";
  load();
}

export function startFeedback() {
  const relogin = document.getElementById("relogin");
  if (!relogin) return;

  document.addEventListener("input", ({ target: { form, name } }) => {
    if (form?.dataset.send) edit(form, name === "comment" ? "comment" : "grade");
  });
  document.addEventListener("submit", (event) => {
    event.preventDefault();
    if (event.target === relogin) logIn(relogin);
    else save(event.target);
  });
  document.addEventListener("updated", showAll);
  document.addEventListener("loggedout", (event) => {
    if (!hasDrafts()) return;
    event.preventDefault();
    document.getElementById("orphans").replaceChildren();
    relogin.hidden = false;
  });
  addEventListener("beforeunload", (event) => hasDrafts() && event.preventDefault());

  document.getElementById("controls").disabled = false;
  document.getElementById("scriptless").remove();
}
