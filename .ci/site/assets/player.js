// Plays recorded runs. On the home page, the run repeats. On a lab's page, it stops before the fault to ask a question, holds
// the lab's moment, and then compares the guess with the result.
/* global AsciinemaPlayer */
"use strict";

// Below this width in pixels, the letters of the wide run are too small to read.
const wideRun = 560;
// The player pauses this many seconds after a frame, so that it has been drawn.
const afterFrame = 0.2;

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
  return { text, mistake: input.valueAsNumber > Number(input.dataset.high) ? "high" : "" };
}

function writeGuess(result, { text, mistake }) {
  const line = result.querySelector(".run-guess");
  line.querySelector("strong").textContent = { "": "✓ Right.", low: "✗ Too low.", high: "✗ Too high." }[mistake] ?? "✗ Wrong.";
  line.querySelector("span").textContent = text;
  line.hidden = false;
  for (const remark of result.querySelectorAll("[data-mistake]")) {
    remark.hidden = remark.dataset.mistake !== mistake;
  }
}

async function playLesson(run) {
  const question = run.querySelector(".run-question");
  const result = run.querySelector(".run-result");
  const player = await createPlayer(run, run.querySelector(".run-player"), {
    markers: [[Number(run.dataset.stop) + afterFrame, "the question"], [Number(run.dataset.moment) + afterFrame, "the moment"]],
    pauseOnMarkers: true,
  });
  if (!player) {
    return;
  }
  const show = (part, focus) => {
    question.hidden = part !== question;
    result.hidden = part !== result;
    focus.focus({ preventScroll: true });
    run.scrollIntoView({ block: "start" });
    if (part === question) {
      question.scrollIntoView({ block: "nearest" }); // on a small screen, it matters more than the picture
    }
  };
  player.addEventListener("marker", ({ index }) => {
    if (index === 0) {
      show(question, question.querySelector("input, .run-choice")); // the text can have a copy button
    } else {
      show(result, result);
    }
  });
  player.addEventListener("ended", () => show(result, result)); // a reader can jump over the moment
  player.addEventListener("play", () => { question.hidden = true; });
  question.addEventListener("submit", (event) => {
    event.preventDefault();
    writeGuess(result, guessOf(question, event.submitter));
    player.play();
    run.scrollIntoView({ block: "start" });
  });
}

for (const run of document.querySelectorAll(".run")) {
  playLesson(run);
}

for (const run of document.querySelectorAll(".home-run")) {
  createPlayer(run, run, { autoPlay: !matchMedia("(prefers-reduced-motion: reduce)").matches, loop: true });
}
