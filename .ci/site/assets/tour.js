// Leads through the scenes of the home page, and keeps the score. A guess that is right or close is worth a point.
/* global playScene */
"use strict";

const signs = { right: "✓", close: "≈", wrong: "✗", skipped: "–" };
const squares = { right: "🟩", close: "🟨", wrong: "🟥", skipped: "⬜" };

const scoreOf = (grades) => `${grades.filter((grade) => grade === "right" || grade === "close").length} of ${grades.length}`;

function showGrades(tour, grades) {
  const [marks, labs] = [".tour-marks span", ".tour-end li"].map((parts) => tour.querySelectorAll(parts));
  grades.forEach((grade, i) => {
    marks[i].textContent = labs[i].dataset.sign = signs[grade];
    marks[i].dataset.grade = labs[i].dataset.grade = grade;
  });
  tour.querySelector(".tour-score").textContent = grades.length > 0 ? `Score: ${scoreOf(grades)}` : "";
}

function finish(tour, grades) {
  tour.querySelector(".tour-place").textContent = "Finished";
  tour.querySelector(".tour-total").textContent = `You got ${scoreOf(grades)}.`;
  const share = tour.querySelector(".tour-share");
  share.hidden = !navigator.clipboard; // it needs HTTPS
  share.addEventListener("click", async () => {
    const row = grades.map((grade) => squares[grade]).join("");
    await navigator.clipboard.writeText(`Guess what breaks: ${scoreOf(grades)}\n${row}\n${location.origin}${location.pathname}`);
    share.textContent = "Copied";
  });
  tour.querySelector(".tour-again").addEventListener("click", () => {
    history.replaceState(null, "");
    location.reload();
  });
}

// showNext shows the first scene without a grade, or else the final score. It returns that part of the page.
function showNext(tour, grades) {
  const steps = [...tour.querySelectorAll(".tour-step")];
  const end = tour.querySelector(".tour-end");
  const step = steps[grades.length] ?? end;
  for (const part of [...steps, end]) {
    part.hidden = part !== step;
  }
  showGrades(tour, grades);
  if (step === end) {
    finish(tour, grades);
    return step;
  }
  tour.querySelector(".tour-place").textContent = `Question ${grades.length + 1} of ${steps.length}`;
  tour.querySelectorAll(".tour-marks span")[grades.length].classList.add("tour-current");
  playScene(step, (grade) => {
    const graded = [...grades, grade];
    history.replaceState({ grades: graded }, ""); // the score survives a visit to another page
    showGrades(tour, graded);
    const next = document.createElement("button");
    next.className = step.querySelector(".run-fix") ? "md-button" : "md-button md-button--primary";
    next.textContent = graded.length < steps.length ? "Next question" : "See your score";
    next.addEventListener("click", () => {
      showNext(tour, graded).focus({ preventScroll: true });
      if (tour.getBoundingClientRect().top < parseFloat(getComputedStyle(tour).scrollMarginTop)) {
        tour.scrollIntoView();
      }
    });
    step.querySelector(".run-actions").append(next);
  });
  return step;
}

for (const tour of document.querySelectorAll(".tour")) {
  showNext(tour, history.state?.grades ?? []);
}
