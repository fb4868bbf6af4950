// Plays recorded runs. On the home page, the run repeats. On a lab's page, it waits for a guess, plays up to the lab's
// moment, and then compares the guess with the result. A second player shows the cure.
/* global AsciinemaPlayer */
"use strict";

// Below this width in pixels, the letters of the wide run are too small to read.
const wideRun = 560;

// createPlayer loads the run first. If the player itself waits for more than three seconds, a spinner replaces its start
// button, and stays.
async function createPlayer(run, place, options) {
  const response = await fetch(`${run.dataset.cast}${run.clientWidth < wideRun ? "-narrow" : ""}.cast`).catch(() => null);
  if (!response?.ok) {
    place.textContent = "The recorded run could not be loaded. Reload the page to try again.";
    return null;
  }
  const source = { data: await response.text() };
  return AsciinemaPlayer.create(source, place, { poster: "npt:0:00.1", controls: true, terminalLineHeight: 1.2, ...options });
}

// guessOf returns the reader's answer as text, and the name of its mistake, which is "" if it is right.
function guessOf(form, button) {
  const input = form.elements.guess;
  if (!input) {
    return { text: button.textContent, mistake: button.dataset.right ? "" : button.value };
  }
  const text = `${input.value} ${form.querySelector(".run-unit").textContent}`;
  if (input.valueAsNumber < Number(input.dataset.low)) {
    return { text, mistake: "low" };
  }
  if (input.valueAsNumber > Number(input.dataset.high)) {
    return { text, mistake: "high" };
  }
  const accurate = input.valueAsNumber >= Number(input.dataset.rightFrom) && input.valueAsNumber <= Number(input.dataset.rightTo);
  return { text, mistake: accurate ? "" : "close" };
}

function writeGuess(result, { text, mistake }) {
  const line = result.querySelector(".run-guess");
  line.querySelector("strong").textContent = { "": "✓ Right.", close: "✓ Close.", low: "✗ Too low.", high: "✗ Too high." }[mistake] ?? "✗ Wrong.";
  line.querySelector("span").textContent = text;
  line.hidden = false;
  for (const remark of result.querySelectorAll("[data-mistake]")) {
    remark.hidden = remark.dataset.mistake !== mistake;
  }
}

function bringIntoView(part, focus) {
  focus.focus({ preventScroll: true });
  part.scrollIntoView({ block: "start" });
}

async function playScene(run) {
  const question = run.querySelector(".run-question");
  const result = run.querySelector(".run-result");
  const showResult = () => {
    question.classList.add("run-answered");
    question.inert = false;
    result.hidden = false;
    bringIntoView(run, result);
  };
  const loading = createPlayer(run, run.querySelector(".run-player"));
  question.addEventListener("submit", async (event) => {
    event.preventDefault();
    writeGuess(result, guessOf(question, event.submitter));
    event.submitter.classList.add("run-chosen");
    question.inert = true;
    run.scrollIntoView({ block: "start" });
    const player = await loading;
    if (player) {
      player.play();
    } else {
      showResult();
    }
  });
  (await loading)?.addEventListener("ended", showResult);
}

function offerCure(button, cure) {
  button.addEventListener("click", async () => {
    button.hidden = true;
    cure.hidden = false;
    await createPlayer(cure, cure.querySelector(".run-player"), { autoPlay: true });
    bringIntoView(cure, cure);
  });
}

for (const run of document.querySelectorAll(".run")) {
  playScene(run);
}

for (const button of document.querySelectorAll(".run-fix")) {
  offerCure(button, document.querySelector(".cure"));
}

for (const run of document.querySelectorAll(".home-run")) {
  createPlayer(run, run, { autoPlay: !matchMedia("(prefers-reduced-motion: reduce)").matches, loop: true });
}
