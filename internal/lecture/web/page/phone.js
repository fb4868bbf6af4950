// One loop sends all requests, so that votes arrive in order. Only the server's word makes a vote "arrived".
const $ = (id) => document.getElementById(id);
const interval = 1000;
const timeout = 6000;

let view = {};
let pending = JSON.parse(sessionStorage.getItem("pending")); // a vote on its way: { poll, text }
let refusal = ""; // of a vote in the round on display
let missed = false; // a vote arrived when the lecture had moved on to what is on display
let connected = true;
let wake = () => {};

function setPending(vote) {
  pending = vote;
  sessionStorage.setItem("pending", JSON.stringify(vote));
}

function cast(text) {
  setPending({ poll: view.poll, text });
  refusal = "";
  missed = false;
  showStatus();
  wake();
}

function element(name, properties, ...children) {
  const made = Object.assign(document.createElement(name), properties);
  made.append(...children);
  return made;
}

function showQuestion() {
  $("text").innerHTML = view.text ?? "";
  $("label").textContent = view.form ?? "";
  $("number").value = view.vote ?? "";
  $("choices").replaceChildren(...(view.choices ?? []).map(({ letter, text }) =>
    element("button", { value: letter, onclick: () => cast(letter) }, element("b", {}, letter), element("span", { innerHTML: text }))));
}

function showResult({ source, answer, verdicts = [], reply = "", explanation }) {
  $("source").textContent = source;
  $("answer").textContent = answer;
  const choice = view.choices?.find(({ letter }) => letter === answer);
  if (choice) $("answer").append(element("small", { innerHTML: choice.text }));
  $("verdicts").replaceChildren(...verdicts.map(({ right, sentence }) => element("li", { className: right ? "good" : "bad" }, sentence)));
  $("reply").innerHTML = reply;
  $("explanation").innerHTML = explanation;
}

function show(next) {
  const moved = next.poll !== view.poll;
  if (moved || next.result || next.open !== view.open) {
    refusal = "";
    missed = false;
  }
  view = next;
  if (moved || view.result) scrollTo(0, 0);
  if (moved) showQuestion();
  if (view.result) showResult(view.result);
  $("title").textContent = view.title;
  $("round").textContent = view.result ? "result" : view.round ?? "ddsctl lecture";
  $("waiting").textContent = view.poll || view.over ? "" : "The next question appears here. Your votes are anonymous, and give no points.";
  $("earlier").textContent = view.earlier && !view.result ? `Your first vote was ${view.earlier}.` : "";
  $("result").hidden = !view.result;
  $("form").hidden = !view.form || !view.open;
  for (const button of $("choices").children) {
    button.disabled = !view.open;
    button.setAttribute("aria-pressed", button.value === view.vote);
  }
}

function status() {
  if (view.over) return ["", "The lecture is over. Thank you for voting."];
  if (pending) return connected ? ["", "Sending your vote …"] : ["bad", "No connection. Your vote is not confirmed yet. Trying again."];
  const arrived = view.vote && !view.result ? `Your vote has arrived: ${view.vote}.` : "";
  if (!connected) return ["bad", `No connection to the lecture. Trying again. ${arrived}`];
  if (refusal) return ["bad", `Not counted: ${refusal} ${view.vote ? `Your vote is still ${view.vote}.` : ""}`];
  if (!view.poll) return ["good", "You have joined."];
  if (view.result) return ["", view.result.verdicts ? "The result is in." : "You did not vote on this question."];
  if (arrived) return ["good", `${arrived} ${view.open ? "You can still change it." : "The vote is closed."}`];
  return ["", view.open ? "The vote is open. You have not voted yet." : "The vote is not open."];
}

function showStatus() {
  const [kind, text] = status();
  const [className, textContent] = missed ? ["", `${text} Your last vote came too late for its round.`] : [kind, text];
  if ($("status").textContent !== textContent) Object.assign($("status"), { className, textContent });
}

// request joins the lecture again if it has been restarted, and does not know this phone.
async function request(path, options) {
  const response = await fetch(path, options);
  if (response.status !== 403) return response;
  await fetch(".", { signal: options.signal });
  return fetch(path, options);
}

// exchange sends the pending vote, or asks for news. It throws if that has to be tried again.
async function exchange(signal) {
  const vote = pending;
  const response = await (vote
    ? request(`vote?poll=${encodeURIComponent(vote.poll)}`, { method: "PUT", body: vote.text, signal })
    : request(`state?seen=${encodeURIComponent(view.revision ?? "")}`, { signal }));
  if (response.status === 200) {
    show(await response.json());
  } else if ([409, 413, 422].includes(response.status)) {
    const reason = (await response.text()).trim();
    const news = await (await request("state", { signal })).json();
    const wasTooLate = response.status === 409;
    if (wasTooLate && news.open && news.poll === vote.poll) return; // the round has been reopened, so the vote is sent again
    show(news);
    if (view.poll === vote.poll) refusal = reason.replace(/[^?]$/, "$&.");
    else missed = wasTooLate;
  } else if (response.status !== 204) {
    throw new Error(response.statusText);
  }
  if (vote && vote === pending) setPending(null);
}

async function follow() {
  for (;;) {
    const limit = new AbortController();
    const timer = setTimeout(() => limit.abort(), timeout);
    connected = await exchange(limit.signal).then(() => true, () => false);
    clearTimeout(timer);
    showStatus();
    if (connected && pending) continue;
    await new Promise((resolve) => {
      wake = resolve;
      if (pending || !document.hidden) setTimeout(resolve, interval);
    });
  }
}

$("form").onsubmit = (event) => {
  event.preventDefault();
  $("number").blur(); // the keyboard would cover the status
  cast($("number").value);
};
document.addEventListener("visibilitychange", () => wake());
follow();
