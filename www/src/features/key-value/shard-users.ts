// The key/value panel of a sharded service: a form for each of its users, which are its clients.

import { html } from "lit";
import type { Action, Frame, Node } from "splitbrain";

/** Draws a form for each user. `act` does an action to the cluster. */
export function drawShardUsers(frame: Frame, act: (action: Action) => void) {
  const users = frame.nodes.filter(({ kind }) => kind === "user");
  return html`<section><p class="soft">A put names the version that it replaces: 0 for a new key. A get returns the version.</p></section>
    ${users.map((user) => drawUser(user, act))}`;
}

function drawUser(user: Node, act: (action: Action) => void) {
  const { id, name, shown, asks = [] } = user;
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    const form = new FormData(event.target as HTMLFormElement, event.submitter);
    const [key, value, version] = [String(form.get("key")), String(form.get("value")), Number(form.get("version"))];
    act(form.has("put") ? { do: "put-at", client: id, key, value, version } : { do: "get", client: id, key });
  };
  return html`<section aria-label=${name}>
    <h2>${name} <span class="soft">${shown?.role ?? "crashed"}</span></h2>
    ${shown?.fields.map(([field, value]) => html`<p><span class="soft">${field}:</span> ${value}</p>`)}
    <form class="row" @submit=${submit}>
      <input name="key" size="6" required placeholder="key" aria-label="Key of ${name}" />
      <input name="value" size="6" placeholder="value" aria-label="Value of ${name}" />
      <input name="version" size="6" inputmode="numeric" pattern="[0-9]{0,15}" placeholder="version" aria-label="Version of ${name}" />
      <button name="get">Get</button><button name="put">Put</button>
      ${asks.map(
        (ask) =>
          html`<button type="button" @click=${() => act({ do: "ask", node: id, what: ask.name })}>${ask.title}</button>`,
      )}</form></section>`;
}
