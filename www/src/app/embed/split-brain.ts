// <split-brain>: a cluster in any page. Until it comes near the window it is a still picture and costs a few kilobytes. Then it fetches the
// rest of the code and the engine.

import type { Cluster, ImageFormat, ImageOptions } from "splitbrain/element";
import { clock, type Timer, tracked } from "../../engine/clock.js";
import type { Clip } from "../../features/run/export/export.js";
import { buttonsOf, CODE_PANEL, PARTS } from "../../model/parts.js";
import { declarations } from "../../ui/style/palette.js";
import type { Figure } from "../figure/figure.js";
import type { Page } from "../page.js";
import { ATTRIBUTES } from "./attributes.js";
import type { Embedded } from "./embedded.js";

/**
 * A cluster that was removed for this many milliseconds is ended. Notebooks remove what is scrolled away, and put it
 * back later.
 */
const END_AFTER_MS = 30_000;
/** How near the window a cluster is started, and how far away it is paused. */
const NEAR = "300px";
/** Up to this width in pixels a story is below the picture, and needs height of its own. */
const NARROW = 620;

/** Selects an element that is as high as its content. */
const FIGURE = `:host(:is([figure], [panel="${CODE_PANEL}"]))`;

/** The ways to show one cluster. Each has code of its own. */
const KINDS = {
  code: () => tracked(import("../code-panel/code-panel.js")),
  figure: () => tracked(import("../figure/figure.js")),
  cluster: () => tracked(import("./embedded.js")),
};
type Kind = keyof typeof KINDS;

const sheet = new CSSStyleSheet();
sheet.replaceSync(`
:host { ${declarations()} display: block; position: relative; container-type: inline-size; min-width: min(100%, 300px);
  height: calc(var(--sb-usual) + var(--sb-more)); --sb-usual: 440px; --sb-more: 0px;
    --stage: initial; --rows: initial;
  direction: ltr; text-align: start; text-indent: 0; letter-spacing: normal; word-spacing: normal; text-transform: none; white-space: normal;
  text-shadow: none; text-align-last: auto; word-break: normal; overflow-wrap: normal; hyphens: manual; }
:host([buttons*="timeline"]), :host(:where([story*="demonstrations/"])), :host([controls*="timeline"]) { --sb-usual: 600px; }
:host(:where([story], :state(story)):is(:state(narrow), [picture="diagram"])) { --sb-usual: 640px; }
:host([protocol]), :host([buttons*="editor"]), :host([controls*="editor"]),
:host([story*="mapreduce/"]), :host([panel*="mapreduce"]), :host(:state(tall)) { --sb-usual: 720px; }
:host([picture="diagram"]) { --sb-more: 100px; }
:host([buttons="all"]), :host([controls="all"]) { height: auto; }
${FIGURE} { display: flex; flex-direction: column; height: auto; margin-block: 16px; break-inside: avoid; --sb-wide: 420px; --sb-narrow: 480px; }
:host([figure]:where([picture="flow"], [story*="mapreduce/"]:not([picture]))) { --sb-wide: 480px; --sb-narrow: 660px; }
:host([figure][picture="logs"]) { --sb-wide: 320px; --sb-narrow: 360px; }
:host([panel="${CODE_PANEL}"]) { --sb-wide: 540px; --sb-narrow: 780px; }
${FIGURE} > * { --sb-reserved: var(--sb-wide); }
@container (max-width: 620px) { ${FIGURE} > * { --sb-reserved: var(--sb-narrow); } }
${FIGURE} .still { flex: auto; height: var(--sb-reserved); }
${FIGURE} svg { display: none; }
@media print { svg { display: none; } }
:host([theme="light"]) { color-scheme: light; }
:host([theme="dark"]) { color-scheme: dark; }
:host([hidden]) { display: none; }
.still { box-sizing: border-box; height: 100%; padding: 16px; overflow: auto; display: grid; gap: 12px; place-content: center; justify-items: center;
  text-align: center; font: 14px/1.5 system-ui, sans-serif; color: var(--soft); background: var(--ground); }
sb-page { min-height: 0; }
.still p { unicode-bidi: plaintext; }
.still svg { width: min(100%, 260px); fill: none; stroke: var(--faint); stroke-width: 2; }
.still text { fill: var(--soft); stroke: none; text-anchor: middle; font-size: 13px; }
`);

const SERVERS = 5;

/** Figures load in these queues, however far away they are, because a browser that prints does not wait for them. */
const figureQueues: Promise<void>[] = Array(4).fill(Promise.resolve());

/**
 * Creates the placeholder for a cluster that has not started: a drawing of servers, and the content that the author put
 * into the element.
 */
function stillPicture(): HTMLElement {
  const box = document.createElement("div");
  box.className = "still";
  const places = Array.from({ length: SERVERS }, (_, i) => {
    const angle = (2 * Math.PI * i) / SERVERS;
    return { name: `S${i + 1}`, x: Math.round(130 + 90 * Math.sin(angle)), y: Math.round(110 - 80 * Math.cos(angle)) };
  });
  box.innerHTML = `<svg viewBox="0 0 260 210" aria-hidden="true">${places
    .map(({ name, x, y }) => `<circle cx="${x}" cy="${y}" r="21"/><text x="${x}" y="${y + 5}">${name}</text>`)
    .join("")}</svg><p><slot>Loading the cluster…</slot></p>`;
  return box;
}

/** A site sees only the element as the target of a key, and so would take typing for its own shortcuts. */
function stopIfTyped(event: Event): void {
  const [target] = event.composedPath();
  const isField =
    target instanceof HTMLElement && (target.isContentEditable || target.matches("input, textarea, select"));
  if (isField) event.stopPropagation();
}

export class SplitBrain extends HTMLElement implements Cluster {
  static readonly observedAttributes = ATTRIBUTES;
  /** All that are in the page, in shadow roots too. */
  static readonly connected = new Set<SplitBrain>();
  /** Called when another one comes into the page, perhaps with more text around it. */
  static joined: () => void = () => {};

  /**
   * Set by Share on its preview, whose code the user has accepted. Attributes may come from a stranger, so this is not
   * one.
   */
  isTrusted = false;

  readonly #root = this.attachShadow({ mode: "open" });
  readonly #states = this.attachInternals().states;
  /** What is shown, once its code is there: the laboratory, or one cluster. */
  #page: Page | null = null;
  #embedded: Embedded | null = null;
  #embeddedKind: Kind | null = null;
  #loading: Promise<HTMLElement> | null = null;
  #isNear = false;
  #isVisible = false;
  #endTimer: Timer | undefined;
  readonly #viewportObserver = new IntersectionObserver((seen) => this.#setNear(seen.at(-1)?.isIntersecting ?? false), {
    rootMargin: NEAR,
  });
  readonly #visibilityObserver = new IntersectionObserver((seen) => {
    this.#isVisible = seen.at(-1)?.isIntersecting ?? false;
    this.#embedded?.setOffScreen(!this.#isVisible);
  });

  /** Shows the still picture. Nothing is fetched yet. */
  constructor() {
    super();
    this.#root.adoptedStyleSheets = [sheet];
    this.#root.append(stillPicture());
    for (const type of ["keydown", "keypress", "keyup"]) this.#root.addEventListener(type, stopIfTyped);
  }

  /**
   * Registers the element and cancels its pending end. The full application starts at once; a cluster starts near the
   * viewport.
   */
  connectedCallback() {
    clock.cancel(this.#endTimer);
    SplitBrain.connected.add(this);
    SplitBrain.joined();
    // An `async` script can define the element before the browser has parsed the story between its tags.
    if (document.readyState === "loading") document.addEventListener("DOMContentLoaded", () => this.#onParsed());
    else this.#onParsed();
  }

  #onParsed() {
    if (!this.isConnected) return;
    // CSS cannot select the host by its children, so an inline protocol or story is recorded as a custom state.
    if (this.querySelector('[type="text/splitbrain-protocol"]')) this.#states.add("tall");
    if (this.querySelector('[type="text/splitbrain-story"]')) this.#states.add("story");
    if (this.#isFullApplication) void this.start();
    else {
      this.#viewportObserver.observe(this);
      this.#visibilityObserver.observe(this);
    }
  }

  /**
   * Ends the cluster and shows the still picture again, unless the element returns to the page within `END_AFTER_MS`
   * milliseconds.
   */
  disconnectedCallback() {
    this.#viewportObserver.disconnect();
    this.#visibilityObserver.disconnect();
    SplitBrain.connected.delete(this);
    this.#endTimer = clock.after(END_AFTER_MS, () => this.#end());
  }

  #end() {
    this.#page?.end();
    this.#embedded?.end();
    this.#page = null;
    this.#embedded = null;
    this.#loading = null;
    this.#root.replaceChildren(stillPicture());
  }

  /**
   * Passes a changed attribute on to the running page. Before the start there is nothing to do: the page reads them all
   * then.
   */
  attributeChangedCallback(name: string, before: string | null, now: string | null) {
    if (this.#embedded && this.#embeddedKind !== this.#kind) {
      this.#end();
      this.#setNear(this.#isNear);
    } else if (before !== now) (this.#page ?? this.#embedded)?.attributeChanged(name, this);
  }

  get picture(): string {
    return this.getAttribute("picture") ?? "";
  }

  set picture(name: string) {
    // Frameworks assign null or undefined to clear a property.
    if (name) this.setAttribute("picture", name);
    else this.removeAttribute("picture");
  }

  /**
   * Starts the cluster if needed, and runs a command such as `crash leader`. With `buttons="all"` the command is
   * ignored.
   */
  async do(command: string): Promise<void> {
    await this.start();
    await this.#embedded?.do(command);
  }

  /** For Share and the export. Rejects if the figure cannot be shown. */
  async source(): Promise<Clip> {
    if (!this.hasAttribute("figure")) throw new Error("Only a figure has an image. Add the attribute “figure”.");
    await this.start();
    return (this.#embedded as Figure).source();
  }

  async toBlob(format: ImageFormat, options?: ImageOptions): Promise<Blob> {
    const { blobOf } = await tracked(import("../../features/run/export/export.js"));
    return blobOf(await this.source(), format, options);
  }

  /** Fetches the code and shows the cluster. Later calls return the same promise, unless the fetch failed. */
  start(): Promise<HTMLElement> {
    this.#loading ??= this.#load().catch((error: unknown) => {
      // The next call tries again.
      this.#loading = null;
      throw error;
    });
    return this.#loading;
  }

  get #isFullApplication(): boolean {
    return buttonsOf(this) === "all";
  }

  get #kind(): Kind {
    if (this.getAttribute("panel") === CODE_PANEL) return "code";
    return this.hasAttribute("figure") ? "figure" : "cluster";
  }

  /** Imports the code, and replaces the still picture with the laboratory or with one cluster. */
  async #load(): Promise<HTMLElement> {
    const shown = await (this.#isFullApplication ? this.#loadPage() : this.#loadCluster());
    shown.setAttribute("exportparts", PARTS);
    this.#root.replaceChildren(shown);
    return shown;
  }

  async #loadPage(): Promise<Page> {
    const { Page } = await tracked(import("../page.js"));
    this.#page = new Page();
    this.#page.start(this);
    return this.#page;
  }

  /** Only a cluster in an author's page takes commands and reports events. */
  async #loadCluster(): Promise<HTMLElement> {
    this.#embeddedKind = this.#kind;
    const { embed } = await KINDS[this.#embeddedKind]();
    this.#embedded = embed(this, (name, detail) => this.dispatchEvent(new CustomEvent(name, { detail })), this.#states);
    this.#embedded.setOffScreen(!this.#isVisible);
    return this.#embedded.workspace;
  }

  /** Starts the cluster when it comes near the viewport. */
  #setNear(isNear: boolean) {
    this.#isNear = isNear;
    // A container query cannot style the container itself.
    if (this.offsetWidth > NARROW) this.#states.delete("narrow");
    else if (this.offsetWidth > 0) this.#states.add("narrow");
    if (this.#embedded) return;
    if (isNear) void this.#show();
    if (this.hasAttribute("figure")) figureQueues.push(this.#showAfter(figureQueues.shift()));
  }

  async #showAfter(earlier?: Promise<void>): Promise<void> {
    await earlier;
    if (this.isConnected) await this.#show();
    await this.#embedded?.idle();
  }

  async #show(): Promise<void> {
    await this.start().catch((error: unknown) => {
      const words = this.#root.querySelector("p");
      if (!words) return;
      words.role = "alert";
      words.textContent = (error as Error).message;
    });
  }
}

// A page may load this from two places. The first one stays.
if (!customElements.get("split-brain")) customElements.define("split-brain", SplitBrain);
