// Keeps a page up to date: the server sends an event for each change, and the page then loads itself again and takes
// over what differs. If a proxy holds the events back, the page asks regularly instead.

const askEvery = 5000; // ms
const silence = 40000; // the server sends an event at least every 15 seconds
const patience = 3000; // a connection that returns within this time is not called lost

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
// focus are not disturbed. Elements are recognized by
// data-key, their ID or their heading.
function update(old, fresh) {
  if (old.nodeName !== fresh.nodeName) {
    old.replaceWith(fresh);
    return;
  }
  if (old.nodeType !== Node.ELEMENT_NODE) {
    if (old.data !== fresh.data) old.data = fresh.data;
    return;
  }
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

let shown = location.search; // the query that the board was loaded with
let loading = false;
let again = false;
let retry;
let failing = 0; // when the server was first out of reach

// load shows the current version.
export async function load() {
  again = loading;
  if (loading) return;
  loading = true;
  try {
    const wanted = location.search;
    const query = new URLSearchParams(wanted);
    if (wanted === shown) query.set("since", board().dataset.version);
    const answer = await fetch(location.pathname + "?" + query, { cache: "no-store" });
    if (answer.status >= 500 || answer.status === 429) throw new Error(answer.statusText);
    if (answer.status !== 204) {
      const page = new DOMParser().parseFromString(await answer.text(), "text/html");
      const fresh = page.getElementById("board");
      if (!fresh) {
        location.reload(); // the login page
        return;
      }
      const focus = document.activeElement;
      for (const part of page.querySelectorAll("[data-follows]")) update(document.getElementById(part.id), part);
      update(board(), document.adoptNode(fresh));
      localTimes();
      shown = wanted;
      if (focus !== document.activeElement && focus.isConnected) focus.focus({ preventScroll: true });
    }
    failing = 0;
    showCurrent();
  } catch {
    failing ||= Date.now();
    show(false, Date.now() - failing < patience ? "connecting" : "connection lost, trying again");
    clearTimeout(retry);
    retry = setTimeout(load, 1000);
  } finally {
    loading = false;
    if (again) load();
  }
}

export function startLive() {
  let heard = 0; // when the last event arrived
  let source = null;
  const listen = () => {
    source = new EventSource(board().dataset.live || "/live");
    for (const kind of ["board", "still"]) {
      source.addEventListener(kind, (event) => {
        heard = Date.now();
        if (event.data !== board().dataset.version) load();
        else if (!failing) showCurrent();
      });
    }
    source.addEventListener("error", () => {
      heard = 0;
      load(); // it finds out whether the page is still current
    });
  };
  listen();
  setInterval(() => {
    if (Date.now() - heard < silence) return;
    if (source.readyState === EventSource.CLOSED) listen();
    load();
  }, askEvery);
  setInterval(localTimes, 20000);
}
