// Adapts the theme: copy buttons copy only commands, diagrams and tables fit the page, and the keyboard reaches whatever scrolls.
"use strict";

// In a block with prompts, all other lines are output. The theme's button copies data-copy instead of the block.
for (const code of document.querySelectorAll(".md-content pre > code")) {
  const commands = code.textContent.split("\n").filter((line) => line.startsWith("$ "));
  if (commands.length > 0) {
    code.dataset.copy = commands.map((line) => line.slice("$ ".length)).join("\n");
  }
}

// A diagram must be seen whole, so site.css fits its letters to the page.
for (const code of document.querySelectorAll(".md-content pre > code")) {
  if (/[─│]/.test(code.textContent)) {
    code.parentElement.classList.add("diagram");
    code.style.setProperty("--columns", Math.max(...code.textContent.split("\n").map((line) => line.trimEnd().length)));
  }
}

// Wide lines scroll sideways, which must also work with the keyboard.
for (const code of document.querySelectorAll(".md-content pre > code")) {
  code.tabIndex = 0;
}

// If a table is wider than the page, site.css stacks the cells of each row, and labels them with their headings.
function fitTables() {
  for (const table of document.querySelectorAll(".md-content table")) {
    const room = (table.closest(".md-typeset__scrollwrap") ?? table).parentElement; // the theme wraps tables later
    table.removeAttribute("data-stacked");
    table.toggleAttribute("data-stacked", table.scrollWidth > room.clientWidth);
  }
}

for (const cell of document.querySelectorAll(".md-content td")) {
  cell.dataset.heading = cell.closest("table").rows[0].cells[cell.cellIndex].textContent;
}
fitTables();
addEventListener("load", fitTables);
addEventListener("toggle", fitTables, { capture: true });

let fittedWidth = innerWidth;
addEventListener("resize", () => {
  if (innerWidth !== fittedWidth) { // a phone changes the height while it scrolls
    fittedWidth = innerWidth;
    fitTables();
  }
});
