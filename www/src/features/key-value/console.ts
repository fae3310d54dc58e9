// The console: a transcript of the user's operations, and a prompt with history and completion, as in a shell.

import { cut } from "@splitbrain/shared/format.js";
import type { ClientOperation, Node } from "@splitbrain/shared/internal/engine.js";
import { html, nothing } from "lit";
import { customElement, property, query, state } from "lit/decorators.js";
import { live } from "lit/directives/live.js";
import { repeat } from "lit/directives/repeat.js";
import { perConnection } from "../../engine/per-connection.js";
import type { DeferredPlayback } from "../../engine/player.js";
import { choicesFor, commandsOf, completed, parseInput, type Service, warning } from "../../model/console-command.js";
import { followedOperation, type OperationRef } from "../../model/operation-trace.js";
import { nameIn, nodeOf } from "../../model/view.js";
import { send, textOf } from "../../ui/dom/dom.js";
import { addFocusFallback } from "../../ui/dom/focus-fallback.js";
import { Panel } from "../../ui/panel.js";
import { consoleStyle } from "./console-style.js";
import { LineHistory } from "./line-history.js";
import { Outbox } from "./outbox.js";
import { heading } from "./style.js";
import { answerTo, isCut, listed } from "./transcript.js";
import "../../ui/value-dialog.js";
import type { ValueDialog } from "../../ui/value-dialog.js";

/** The number of completions shown. */
const OFFERED = 5;
/** The most lines of a pasted block that the prompt shows at once. */
const MAX_ROWS = 5;

const outboxOf = perConnection((connection) => new Outbox(connection));

@customElement("sb-console")
export class Console extends Panel {
  static override styles = [heading, consoleStyle];

  /** The clients, or the users of a sharded service. There is at least one. */
  @property({ attribute: false }) clients: readonly Node[] = [];
  @property({ attribute: false }) followed: OperationRef | null = null;
  @state() private chosen = "";
  @state() private typed = "";
  /** What is wrong with the line, or what its sender may not expect. */
  @state() private remark = "";
  @state() private showsHelp = false;
  /** An `<input>` would turn the line breaks of a pasted block into spaces. */
  @query("textarea") private input!: HTMLTextAreaElement | null;
  @query("sb-value") private valueDialog!: ValueDialog | null;

  readonly #history = new LineHistory();
  /** Whether the run plays only until the user's operations are answered. */
  #pausesAtAnswer = false;

  constructor() {
    super();
    addFocusFallback(this, "textarea");
  }

  override focus() {
    this.input?.focus();
  }

  /** Sends a line and plays until it is answered. */
  async run(line: string) {
    const playback = this.connection.deferPlayback();
    const isSent = await this.#execute(line);
    // A story decides itself when its run plays.
    if (isSent && !this.connection.playing && !this.connection.story) this.#playToAnswer(playback);
  }

  get #outbox(): Outbox {
    return outboxOf(this.connection);
  }

  get #client(): Node {
    return this.clients.find(({ name }) => name === this.chosen) ?? (this.clients[0] as Node);
  }

  get #service(): Service {
    return this.view.frame.shards ? "shards" : (this.view.config.service ?? "sessions");
  }

  /**
   * The keys with their versions, in the store that is furthest ahead. The servers of a sharded service hold only
   * configurations.
   */
  get #versions(): ReadonlyMap<string, number> {
    const servers = this.view.frame.shards ? [] : this.view.frame.nodes.flatMap((node) => node.server ?? []);
    const [ahead] = servers.sort((a, b) => b.lastApplied - a.lastApplied);
    return new Map(ahead?.store.map(([key, , version]) => [key, version]));
  }

  get #choices(): string[] {
    const keys = new Set([...this.#versions.keys(), ...this.view.operations.flatMap(({ key }) => key ?? [])]);
    // The frame has a long key only shortened, so it cannot be offered.
    const whole = [...keys].filter((key) => key !== "" && !key.endsWith("…")).sort();
    return choicesFor(this.typed, whole, this.#service);
  }

  /** Whether a running client has not yet finished all that the user asked of it. */
  get #isWaiting(): boolean {
    const { unsent, lastSent } = this.#outbox;
    // The console's view may be older than the last operation.
    const isBehind = this.view !== this.connection.view && this.view.frame.moment.step < (lastSent?.moment.step ?? 0);
    if (unsent.length > 0 || isBehind) return true;
    return this.clients.some(({ id, status, client }) => {
      const newest = this.view.operations.find((operation) => operation.client === id && operation.asked);
      const isOpen = newest && !newest.returned && newest.incarnation === (client?.incarnation ?? newest.incarnation);
      return status === "up" && (isOpen || (client ? client.queued > 0 : this.#isQueuedAt(id, newest)));
    });
  }

  /** Whether the last line went to this user of a sharded service, and waits behind an operation of its load. */
  #isQueuedAt(user: number, newest: ClientOperation | undefined): boolean {
    const { lastSent } = this.#outbox;
    if (lastSent?.sender?.id !== user) return false;
    const { sender, moment, opened } = lastSent;
    const { frame } = this.view;
    const isSameBranch =
      opened === this.view.opened && moment.branch === frame.moment.branch && moment.step <= frame.moment.step;
    const isSameIncarnation = nodeOf(frame, user)?.incarnation === sender.incarnation;
    return isSameBranch && isSameIncarnation && (newest?.called.step ?? 0) < moment.step;
  }

  protected override updated() {
    const { unsent } = this.#outbox;
    if (unsent.length > 0) void this.#outbox.flush().then(() => unsent !== this.#outbox.unsent && this.requestUpdate());
    this.#pausesAtAnswer &&= this.connection.playing;
    if (this.#pausesAtAnswer && !this.#isWaiting) this.connection.autoPause();
  }

  override render() {
    const { name } = this.#client;
    const rows = Math.min(MAX_ROWS, this.typed.split("\n").length);
    return html`<h2>Console</h2>
      <div class="terminal">
        <div class="transcript"><div>${this.#transcript()}</div></div>
        <form @submit=${this.#submit}>
          <select aria-label="Client" title="The client that sends the command" @change=${(event: Event) => {
            this.chosen = textOf(event);
          }}>${this.clients.map((one) => html`<option value=${one.name} .selected=${live(one.name === name)}>${one.name}&gt;</option>`)}</select>
          <textarea aria-label="Operation" rows=${rows} wrap="off" placeholder="type a command" .value=${live(this.typed)}
            autocomplete="off" autocapitalize="off" spellcheck="false"
            enterkeyhint="send" aria-describedby="remark" title="↑ and ↓ recall earlier lines, and Tab completes"
            @input=${this.#onInput} @keydown=${this.#onKey}></textarea>
          <button title="Send (Enter)">Send</button>
        </form>
      </div>
      <p id="remark" class="remark warn" role="alert" ?hidden=${this.remark === ""}>${this.remark}</p>
      ${this.#chips()}${this.showsHelp ? this.#help() : nothing}
      <sb-value .connection=${this.connection}></sb-value>`;
  }

  #transcript() {
    const { operations } = this.view;
    const followed = followedOperation(operations, this.followed);
    const listedOperations = listed(operations, followed);
    const play = () => this.#playToAnswer(this.connection);
    const canPlay = !this.connection.playing && !this.connection.story && !this.view.frame.byHand && this.#isWaiting;
    return html`${listedOperations.length === 0 ? html`<p>Type a command, or click an example. The answer appears here.</p>` : nothing}
      <ol aria-label="Transcript">${repeat(
        listedOperations,
        ({ client, incarnation, number }) => `${client} ${incarnation} ${number}`,
        (operation) => this.#line(operation, operation === followed),
      )}</ol>
      ${this.clients.map(({ name, client }) => [
        client?.locks.map((lock) => html`<p>Lock ${cut(lock.key, 24)}: ${name} ${lock.state}.</p>`),
        client?.queue.map((text) => html`<p>${name}&gt; ${cut(text, 80)} (queued)</p>`),
        client && client.queued > client.queue.length
          ? html`<p>and ${client.queued - client.queue.length} more</p>`
          : nothing,
      ])}
      ${this.#outbox.unsent.map(
        ({ client, operation, read }) =>
          html`<p>${nameIn(this.view.frame, client)}&gt; ${operation.do} ${cut(operation.key, 24)} (${read ? "reading its version first" : "queued"})</p>`,
      )}
      ${canPlay ? html`<button @click=${play}><span class="soft">The run is paused. <u>Run to the answer</u></span></button>` : nothing}`;
  }

  #line(operation: ClientOperation, isFollowed: boolean) {
    const { client, incarnation, number, text, returned } = operation;
    const { frame } = this.view;
    return html`<li><button aria-current=${isFollowed} title="Follow this operation" @click=${() => send(this, "sb-follow", { client, incarnation, number })}>
      <span class="command"><span class="soft">${nameIn(frame, client)}&gt;</span> ${cut(text, 80)}</span>
      <span class="answer ${returned ? "" : "soft"}">${answerTo(operation, this.view)}</span></button>
      ${
        isCut(operation)
          ? html`<button class="all" title="Show the whole value"
        @click=${() => this.#showValue(operation)}><u>Show all</u></button>`
          : nothing
      }</li>`;
  }

  async #showValue({ client, incarnation, number, text }: ClientOperation) {
    const value = await this.connection.valueRead({ client, incarnation, number });
    this.valueDialog?.showValue(`${nameIn(this.view.frame, client)}> ${cut(text, 80)}`, value);
  }

  /** Draws the completions of the last word, or else the examples. */
  #chips() {
    const choices = this.#choices;
    const chip = (label: string, title: string, text: string, choose: () => void) =>
      html`<button class="mono" aria-label="${label}: ${text}" title=${title} @click=${choose}>${cut(text, 16)}</button>`;
    if (choices.length > 1 || choices.some((word) => !this.typed.endsWith(word)))
      return html`<div class="chips small" role="group" aria-label="Completions">${choices
        .slice(0, OFFERED)
        .map((word) => chip("Completion", "Complete it (Tab)", word, () => this.#complete([word])))}</div>`;
    const examples = commandsOf(this.#service, this.#versions.get("x")).slice(0, 3);
    return html`<div class="chips small" role="group" aria-label="Examples">${examples.map(({ example }) =>
      chip("Example", "Send this command", example, () => void this.run(example)),
    )}<button class="mono" aria-expanded=${this.showsHelp} title="List all commands" @click=${() => {
      this.showsHelp = !this.showsHelp;
    }}>help</button></div>`;
  }

  #help() {
    const other = this.clients.at(-1)?.name;
    return html`<dl class="help" aria-label="Commands">
      ${commandsOf(this.#service).map(({ example, meaning }) => html`<dt>${example}</dt><dd>${meaning}</dd>`)}
      <dt>${other} get x</dt><dd>sends the command from ${other}</dd>
      <dt>put x "a b"</dt><dd>quotes work as in a shell</dd>
      <dt>Get("x")</dt><dd>any command can be written as a call, as in the labs</dd>
      <dt>x=1; get x</dt><dd>each command waits for the answer before it; so do pasted lines</dd>
      <dt>↑ ↓</dt><dd>recall earlier lines</dd>
      <dt>Tab</dt><dd>completes a command or a key</dd></dl>`;
  }

  #onInput(event: Event) {
    this.typed = textOf(event);
    this.remark = "";
    this.#history.stopBrowsing();
  }

  #onKey(event: KeyboardEvent) {
    if (event.key === "Enter" && !event.shiftKey && !event.isComposing) void this.#submit(event);
    if (this.#leavesText(event.key)) {
      event.preventDefault();
      this.typed = this.#history.browse(event.key === "ArrowUp" ? -1 : 1, this.typed);
    }
    // If there is nothing to complete, Tab moves the focus as usual.
    if (event.key !== "Tab" || event.shiftKey || completed(this.typed, this.#choices) === this.typed) return;
    event.preventDefault();
    this.#complete(this.#choices);
  }

  /** Whether a key is an arrow that points up from the first line of the prompt, or down from its last line. */
  #leavesText(key: string): boolean {
    const caret = this.input?.selectionStart ?? 0;
    if (key === "ArrowUp") return !this.typed.slice(0, caret).includes("\n");
    return key === "ArrowDown" && !this.typed.slice(caret).includes("\n");
  }

  #complete(choices: readonly string[]) {
    this.typed = completed(this.typed, choices);
    this.focus();
  }

  async #submit(event: Event) {
    event.preventDefault();
    const line = this.typed;
    this.typed = "";
    // A line that was not sent comes back, unless the user has begun the next one.
    if (!(await this.#execute(line)) && this.typed === "") this.typed = line;
  }

  #playToAnswer(playback: DeferredPlayback) {
    playback.play();
    this.#pausesAtAnswer = true;
  }

  /** Carries out a line. Returns false if it was refused; the remark or a notice then says why. */
  async #execute(text: string): Promise<boolean> {
    this.#history.add(text);
    const names = this.clients.map(({ name }) => name);
    const line = parseInput(text, names, this.#service);
    this.showsHelp = "help" in line;
    this.remark = "error" in line ? line.error : "";
    if ("choose" in line) this.chosen = line.choose;
    if (!("requests" in line)) return !("error" in line);

    const senderOf = (client?: string) => this.clients.find(({ name }) => name === client) ?? this.#client;
    const crashed = line.requests.map(({ client }) => senderOf(client)).find(({ status }) => status === "down");
    if (crashed) {
      this.remark = `${crashed.name} has crashed. Restart it, or choose another client.`;
      return false;
    }
    const isSent = await this.#outbox.send(
      line.requests.map(({ client, operation }) => ({ client: senderOf(client).id, operation })),
    );
    this.requestUpdate();
    if (!isSent) return false;
    const warnings = line.requests.map(({ operation }) => warning(operation, this.#service));
    this.remark = [line.remark, warnings.find(Boolean)].filter(Boolean).join(" ");
    // With no operation chosen, the page follows the newest one.
    send(this, "sb-follow", null);
    this.renderRoot.querySelector(".transcript")?.scrollTo(0, 0);
    return true;
  }
}
