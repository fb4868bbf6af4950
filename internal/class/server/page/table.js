// The table of students: its headings sort it, and the search field and the menu of groups select among them. The server
// does both, because the page has only a part of a large class.
// It also describes the download that the form for grades selects.
import { load, loadAll } from "./live.js";

// ask shows the first page for other parameters.
function ask(parameters) {
  const query = new URLSearchParams(location.search);
  query.delete("page");
  for (const [name, value] of Object.entries(parameters)) query.set(name, value);
  history.replaceState(null, "", "?" + query);
  load();
}

function choose(event) {
  const head = event.target.closest("#roster thead th");
  if (!head) return;
  const order = head.getAttribute("aria-sort");
  const down = order ? order === "ascending" : head.dataset.first === "down";
  ask({ sort: head.dataset.column, order: down ? "descending" : "ascending" });
}

// closeMenus closes the open menus of the page's head, except the one that contains a node.
function closeMenus(node) {
  for (const menu of document.querySelectorAll("details.menu[open]")) if (!menu.contains(node)) menu.open = false;
}

function describeDownload(event) {
  const form = event.target.closest("#export");
  if (!form) return;
  ask({ early: "", ...Object.fromEntries(new FormData(form)) });
}

export function startTable() {
  document.addEventListener("change", describeDownload);
  document.addEventListener("change", (event) => event.target.id === "group" && ask({ group: event.target.value }));
  document.addEventListener("submit", (event) => event.target.id === "export" && loadAll()); // an earlier error is over
  document.addEventListener("click", choose);
  document.addEventListener("click", (event) => closeMenus(event.target));
  document.addEventListener("keydown", (event) => event.key === "Escape" && closeMenus(null));
  document.addEventListener("input", (event) => event.target.id === "search" && ask({ find: event.target.value }));
}
