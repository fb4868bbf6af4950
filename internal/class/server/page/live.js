// Keeps a page up to date: it asks the server for a newer version, and takes over what differs. It holds no connection
// open, because over HTTP/1.1 all tabs of a browser share six connections to a server.

const askEvery = { visible: 1000, hidden: 30000 }; // ms
const timeout = 30000;
const patience = 3000; // a connection that returns within this time is not called lost

// logins tells the other tabs that a login may have ended.
export const logins = new BroadcastChannel("logins");

const board = () => document.getElementById("board");

function show(live, text) {
  const state = document.getElementById("state");
  state.dataset.live = live ? "yes" : "no";
  state.textContent = text;
}

// showCurrent is for a page that has the server's latest version. The server itself may have lost its store.
function showCurrent() {
  if (document.getElementById("stale")) show(false, "out of date");
  else show(true, "live");
}

const units = [["day", 86400], ["hour", 3600], ["minute", 60]];
const ago = new Intl.RelativeTimeFormat("en", { numeric: "always", style: "short" });
const formats = {
  time: new Intl.DateTimeFormat("en-GB", { hour: "2-digit", minute: "2-digit" }),
  date: new Intl.DateTimeFormat("en-GB", { day: "numeric", month: "short" }),
  both: new Intl.DateTimeFormat("en-GB", { day: "numeric", month: "short", hour: "2-digit", minute: "2-digit" }),
};

function since(time) {
  const seconds = (Date.now() - time) / 1000;
  for (const [unit, length] of units) {
    if (seconds >= length) return ago.format(-Math.floor(seconds / length), unit);
  }
  return "just now";
}

// localTimes writes the times of the page in this browser's time zone.
export function localTimes() {
  for (const t of document.querySelectorAll("time, [data-time]")) {
    const at = new Date(t.dateTime || t.dataset.time);
    const text = "ago" in t.dataset ? since(at) : formats[t.dataset.format || "both"].format(at);
    if (t.textContent !== text) t.textContent = text;
    if ("ago" in t.dataset) t.title = formats.both.format(at);
  }
}

// own lists attributes that this page sets itself: the server does not know them.
const own = ["hidden", "open", "title"];

// update makes an element equal to a fresh one. It keeps the elements that are in both, so that scrolling, typing and the
// focus are not disturbed. Elements are recognized by data-key, their ID or their heading.
// An element with data-own has only what this page has put there.
function update(old, fresh) {
  if (old.nodeName !== fresh.nodeName) {
    old.replaceWith(fresh);
    return;
  }
  if (old.nodeType !== Node.ELEMENT_NODE) {
    if (old.data !== fresh.data) old.data = fresh.data;
    return;
  }
  if ("own" in old.dataset) return;
  for (const name of old.getAttributeNames()) {
    if (!fresh.hasAttribute(name) && !own.includes(name)) old.removeAttribute(name);
  }
  for (const name of fresh.getAttributeNames()) {
    if (!own.includes(name) && old.getAttribute(name) !== fresh.getAttribute(name)) old.setAttribute(name, fresh.getAttribute(name));
  }
  const key = (node) => node.nodeType === Node.ELEMENT_NODE && (node.dataset.key || node.id || node.getAttribute("aria-labelledby"));
  const keyed = new Map([...old.children].filter(key).map((node) => [key(node), node]));
  const others = [...old.childNodes].filter((node) => !key(node));
  const wanted = [...fresh.childNodes].map((next) => {
    const same = key(next) ? keyed.get(key(next)) : others.splice(others.findIndex((node) => node.nodeName === next.nodeName) >>> 0, 1)[0];
    if (!same || same.nodeName !== next.nodeName) return next;
    update(same, next);
    return same;
  });
  const kept = new Set(wanted);
  for (const node of [...old.childNodes]) if (!kept.has(node)) node.remove();
  wanted.forEach((node, i) => {
    if (old.childNodes[i] !== node) old.insertBefore(node, old.childNodes[i] ?? null);
  });
}

// takeOver shows a fresh copy of the page. The element with the focus keeps its place in the window.
function takeOver(page) {
  const focus = document.activeElement;
  const { top } = focus.getBoundingClientRect();
  for (const part of page.querySelectorAll("[data-follows]")) update(document.getElementById(part.id), part);
  update(board(), document.adoptNode(page.getElementById("board")));
  localTimes();
  document.dispatchEvent(new Event("updated"));
  if (focus === document.body || !focus.isConnected) return;
  if (focus !== document.activeElement) focus.focus({ preventScroll: true });
  if (top >= 0 && top < innerHeight) scrollBy(0, focus.getBoundingClientRect().top - top);
}

// lock removes the class's data from the page, and goes to the login page unless a listener has something to keep.
function lock() {
  for (const part of document.querySelectorAll("#board, [data-follows]")) part.replaceChildren();
  board().dataset.version = "";
  show(false, "logged out");
  if (document.dispatchEvent(new Event("loggedout", { cancelable: true }))) location.reload();
}

let shown = location.search; // the query that the board was loaded with
let loading = false;
let again = false; // the response that is on its way may be outdated
let next;
let failing = 0; // when the server was first out of reach

async function ask() {
  const wanted = location.search;
  const query = new URLSearchParams(wanted);
  if (wanted === shown) query.set("since", board().dataset.version);
  const answer = await fetch(location.pathname + "?" + query, { cache: "no-store", signal: AbortSignal.timeout(timeout) });
  if (answer.status === 204) return showCurrent();

  const page = new DOMParser().parseFromString(await answer.text(), "text/html");
  if (again) return;
  if (page.querySelector("#login, #enter")) return lock();
  if (!page.getElementById("board")) throw new Error(answer.statusText);
  takeOver(page);
  shown = wanted;
  showCurrent();
}

// load shows the current version.
export async function load() {
  again = loading;
  if (loading) return;
  loading = true;
  clearTimeout(next);
  try {
    await ask();
    failing = 0;
  } catch {
    failing ||= Date.now();
    show(false, Date.now() - failing < patience ? "connecting" : "connection lost, trying again");
  }
  loading = false;
  next = setTimeout(load, again ? 0 : askEvery[document.visibilityState]);
}

// loadAll is like load, but also replaces what a page with the current version shows.
export function loadAll() {
  shown = null;
  load();
}

export function startLive() {
  const { path } = board().dataset;
  if (path) history.replaceState(null, "", path + location.search);
  document.addEventListener("visibilitychange", () => document.hidden || load());
  logins.addEventListener("message", load);
  setInterval(localTimes, 20000);
  load();
}
