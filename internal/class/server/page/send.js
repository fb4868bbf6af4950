// What the buttons and the forms that change a grade have in common.

const timeout = 40000; // ms; the server gives up earlier

// send sends a request. It returns { result } if the server has carried it out, { refusal } with the reason if it has
// not, and {} if that is not known.
export async function send(address, method, body) {
  try {
    const answer = await fetch(address, { method, body: JSON.stringify(body), signal: AbortSignal.timeout(timeout) });
    if (answer.ok) return { result: answer.status === 204 ? {} : await answer.json() };
    if (answer.status === 401) return { refusal: "your login had ended" };
    if (answer.status >= 500) return {};
    return { refusal: (await answer.json().catch(() => ({}))).error ?? "the server returned " + answer.status };
  } catch {
    return {};
  }
}

// element returns a new element with a text.
export function element(name, text) {
  return Object.assign(document.createElement(name), { textContent: text });
}

export function button(text, onclick) {
  return Object.assign(element("button", text), { type: "button", className: "button", onclick });
}
