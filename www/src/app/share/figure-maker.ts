// The tab Figure of the Share dialog: the real figure as a preview, its settings, and the buttons that copy and save
// it. It shows the story that is being narrated, or else the run.

import { bytes, errorText } from "@splitbrain/shared/format.js";
import { isReachable } from "@splitbrain/shared/link.js";
import { savedMoment } from "@splitbrain/shared/saved-run.js";
import { css, html, nothing, type TemplateResult } from "lit";
import { customElement, property, query, state } from "lit/decorators.js";
import { keyed } from "lit/directives/keyed.js";
import { live } from "lit/directives/live.js";
import { tracked } from "../../engine/clock.js";
import type { FigurePicture, StoryPicture } from "../../model/emphasis.js";
import { type Embedding, PHONE_HEIGHTS } from "../../model/snippet.js";
import { download, isChecked, textOf } from "../../ui/dom/dom.js";
import { Styled } from "../../ui/panel.js";
import type { Snippet } from "../../ui/snippet.js";
import "../../ui/snippet.js";
import { picturesOf } from "../embed/picture.js";
import type { SplitBrain } from "../embed/split-brain.js";
import type { FigureView } from "../figure/view.js";
import type { Workspace } from "../workspace.js";
import { singleFile } from "./single-file.js";
import { narratedText, type StoryForm, storyForms } from "./story-forms.js";

export interface SharedRun {
  readonly script: string;
  /** The fragment `#run=…` that holds `script`. */
  readonly link: string;
  readonly view: StoryPicture;
}

/** The formats in which a figure can be saved, each with the title of its button. */
const FORMATS = {
  SVG: "The moment in the preview, as a vector image",
  PNG: "The moment in the preview, as a bitmap",
  GIF: "An animation from the start to the end",
  HTML: "Save as one HTML file, which plays without a network",
} as const;
type Format = keyof typeof FORMATS;

const SECOND = 1_000_000;
/** The width of a text's column on a phone. */
const PHONE_COLUMN = "336px";

@customElement("sb-figure-maker")
export class FigureMaker extends Styled {
  static override styles = css`
    :host {
      display: grid;
      grid-template-columns: minmax(0, 680px) minmax(240px, 1fr);
      gap: 16px 24px;
      align-items: start;
    }
    .preview {
      max-height: calc((100dvh - var(--top)) / var(--zoom) - 132px);
      overflow: auto;
    }
    split-brain {
      margin: 0;
    }
    /* A job's narration is below its picture, and would be out of sight. */
    split-brain:not([figure]) {
      max-height: inherit;
    }
    .side,
    fieldset {
      display: grid;
      gap: 12px;
      min-width: 0;
    }
    .fields {
      grid-template-columns: 1fr 1fr;
    }
    .row {
      flex-wrap: nowrap;
    }
    .field button,
    progress {
      flex: 1;
      min-width: 0;
    }
    p {
      margin: 0;
      font-size: 12px;
    }
    @media (max-width: 820px) {
      :host {
        grid-template-columns: minmax(0, 1fr);
      }
      .preview {
        max-height: none;
      }
    }
  `;

  @property({ attribute: false }) workspace!: Workspace;
  @property({ attribute: false }) run!: SharedRun;
  /** The forms of the story that is narrated. There are none in free play, and null while they are made. */
  @state() private forms: readonly StoryForm[] | null = null;
  /** The form that is chosen; null for the run. */
  @state() private form: StoryForm | null = null;
  @state() private picture: FigurePicture | undefined;
  @state() private from = 0;
  /** The end of the range. It is null for the shared moment, which also names a step among those at its time. */
  @state() private to: number | null = null;
  @state() private caption = "";
  @state() private loops = false;
  @state() private saving: AbortController | null = null;
  /** The progress of saving, from 0 to 1; null if it is not known. */
  @state() private progress: number | null = null;
  @state() private status: string | TemplateResult = "";
  @query("split-brain") private preview!: SplitBrain;
  @query("sb-snippet") private snippet!: Snippet;

  protected override firstUpdated() {
    void tracked(this.#offerStory());
  }

  async #offerStory() {
    const text = narratedText(this.workspace);
    const stops = this.workspace.story?.stops.length ?? 0;
    try {
      this.forms = await (text ? storyForms(text, stops) : []);
    } catch (error) {
      this.forms = [];
      this.status = html`<span class="warn">This figure has no narration. ${errorText(error)}</span>`;
    }
    this.form = this.forms[0] ?? null;
  }

  override disconnectedCallback() {
    super.disconnectedCallback();
    this.saving?.abort();
  }

  get #end(): number {
    return savedMoment(this.run.script)?.at ?? 0;
  }

  /** Whether the preview is a figure. A story with its questions, task or second run is not, and has no image. */
  get #isFigure(): boolean {
    return !this.form || "figure" in this.form.attributes;
  }

  get #embedding(): Embedding {
    const embedding = this.form ? this.#storyEmbedding(this.form) : this.#runEmbedding();
    const loop = this.loops && this.#isFigure ? "" : undefined;
    return { ...embedding, attributes: { ...embedding.attributes, autoplay: loop, loop } };
  }

  /** A story chooses its own picture, unless the reader has chosen the one that is shown. */
  #storyEmbedding(form: StoryForm): Embedding {
    const { chosen, shown } = this.workspace.pictures;
    const picture = chosen === shown ? this.run.view.picture : undefined;
    return { ...form, attributes: { ...form.attributes, picture } };
  }

  #runEmbedding(): Embedding {
    const { view, link } = this.run;
    const defaultPicture = this.workspace.pictures.isAboutJob ? "flow" : "ring";
    const attributes = {
      figure: "",
      ...view,
      picture: this.picture ?? view.picture ?? defaultPicture,
      from: this.from > 0 ? `${this.from / 1000}ms` : undefined,
      to: this.to === null ? undefined : `${this.to / 1000}ms`,
      caption: this.caption.trim() || undefined,
    };
    const frameHeight = PHONE_HEIGHTS[attributes.picture === "flow" ? "job" : "figure"];
    return { link, attributes, title: attributes.caption ?? "A Splitbrain figure", frameHeight };
  }

  override render() {
    const { forms, form, saving } = this;
    if (!forms) return html`<slot></slot>`;

    const formats: Format[] = this.#isFigure ? ["SVG", "PNG", "GIF", "HTML"] : ["HTML"];
    const saveButtons = formats.map(
      (format) => html`<button title=${FORMATS[format]} @click=${() => this.#save(format)}>${format}</button>`,
    );
    return html`<div class="preview" role="group" aria-label="Preview" ?inert=${saving !== null}>
        ${keyed(form, this.#drawPreview())}
      </div>
      <div class="side">
        <fieldset ?disabled=${saving !== null}>
          ${this.#drawContents(forms)} ${form ? nothing : this.#drawRunSettings()} ${this.#drawLoop()}
        </fieldset>
        <button class="primary" title="Shows this figure in your own page, in HTML, Markdown or MDX"
          @click=${() => this.snippet.copyElement()}>Copy snippet</button>
        <sb-snippet .source=${() => this.#embedding} .measure=${() => this.#measure()}
          .hasSolution=${form?.hasSolution ?? false}></sb-snippet>
        <div class="field" role="group" aria-label="Save as">Save as<div class="row">${saveButtons}</div></div>
        ${form ? html`<p class="soft">${form.aboutImages}</p>` : nothing}
        ${saving ? this.#drawProgress(saving) : nothing}
        <p class="soft" role="status">${this.status}</p>
      </div>`;
  }

  #drawPreview() {
    const { workspace } = this;
    const { link, attributes } = this.#embedding;
    const attribute = (name: string) => attributes[name] ?? nothing;
    const isTrusted = workspace.connection.programs === "run";
    return html`<split-brain story=${link} .isTrusted=${isTrusted} theme=${workspace.theme} figure=${attribute("figure")}
      buttons=${attribute("buttons")} stepped=${attribute("stepped")} picture=${attribute("picture")} from=${attribute("from")}
      to=${attribute("to")} caption=${attribute("caption")} select=${attribute("select")} follow=${attribute("follow")}
      autoplay=${attribute("autoplay")} loop=${attribute("loop")}></split-brain>`;
  }

  /** Draws the choice between the story's forms and its bare run. */
  #drawContents(forms: readonly StoryForm[]) {
    if (forms.length === 0) return nothing;
    const choose = (event: Event) => {
      this.form = forms[(event.target as HTMLSelectElement).selectedIndex] ?? null;
      this.status = "";
    };
    const options = [...forms, null].map((form) => html`<option>${form?.label ?? "Only the run so far"}</option>`);
    return html`<label class="field">Content
      <select @change=${choose}>${options}</select></label>`;
  }

  #drawProgress(saving: AbortController) {
    return html`<div class="row"><progress aria-label="Saving" value=${this.progress ?? nothing}></progress>
                <button @click=${() => saving.abort()}>Cancel</button></div>`;
  }

  #drawRunSettings() {
    const to = this.to ?? this.#end;
    const options = picturesOf(this.workspace).map((name) => this.#drawPictureOption(name));
    const setPicture = (event: Event) => {
      this.picture = textOf(event) as FigurePicture;
    };
    const setFrom = (time: number) => {
      this.from = time;
    };
    const setTo = (time: number) => {
      this.to = time < this.#end ? time : null;
    };
    const setCaption = (event: Event) => {
      this.caption = textOf(event);
    };

    return html`<label class="field">Picture
        <select @change=${setPicture}>${options}</select></label>
      <div class="fields">
        ${this.#drawTime("Start", this.from, [0, to], setFrom)}
        ${this.#drawTime("End", to, [this.from, this.#end], setTo)}
      </div>
      <label class="field">Caption<input placeholder="Optional" .value=${this.caption} @input=${setCaption} /></label>`;
  }

  #drawLoop() {
    if (!this.#isFigure) return nothing;
    const setLoops = (event: Event) => {
      this.loops = isChecked(event);
    };
    return html`<label class="switch"><input type="checkbox" .checked=${this.loops} @change=${setLoops} />Play in a loop</label>`;
  }

  #drawPictureOption(name: FigurePicture) {
    const label = name === "logs" ? "Logs" : this.workspace.pictures.nameOf(name);
    return html`<option value=${name} .selected=${name === this.#embedding.attributes.picture}>${label}</option>`;
  }

  #drawTime(name: string, time: number, [min, max]: readonly [number, number], set: (time: number) => void) {
    const onChange = (event: Event) => {
      const typed = Math.round(Number.parseFloat(textOf(event)) * SECOND);
      const isAllowed = min <= typed && typed <= max;
      this.status = isAllowed ? "" : `${name} must be between ${min / SECOND} and ${max / SECOND} s.`;
      if (!Number.isNaN(typed)) set(Math.min(max, Math.max(min, typed)));
      this.requestUpdate();
    };
    return html`<label>${name} (s)<input type="number" step="any" .value=${live(String(time / SECOND))}
      @change=${onChange} /></label>`;
  }

  /** Returns a height that is enough for the preview both here and on a phone; null if the preview cannot be shown. */
  async #measure(): Promise<number | null> {
    const { preview } = this;
    const clip = await preview.source().catch(() => null);
    // A file that is being saved is drawn from the preview, so its width must stay.
    if (!clip || this.saving) return null;

    const view = (await preview.start()) as FigureView;
    const heightAt = async (width: string): Promise<number> => {
      preview.style.width = width;
      await view.fit();
      return preview.offsetHeight;
    };

    // A figure takes its height from its end, and a story opens at its start.
    if (this.form) await clip.show(clip.momentAt(clip.duration));
    const height = Math.max(await heightAt(PHONE_COLUMN), await heightAt(""));
    if (this.form) await clip.show(clip.momentAt(0));
    return height;
  }

  async #save(format: Format) {
    if (this.saving) return;
    this.saving = new AbortController();
    const { signal } = this.saving;
    this.progress = null;
    this.status = `Making the ${format} file…`;

    try {
      // A download cannot be stopped, so Cancel does not wait for it.
      const cancelled = new Promise<never>((_, reject) => signal.addEventListener("abort", reject));
      const file = await Promise.race([this.#make(format, signal), cancelled]);
      const subject = this.form ? "story" : this.#embedding.attributes.picture;
      const name = `splitbrain-${subject}.${format.toLowerCase()}`;
      download(name, [file], file.type);
      this.status = `Saved ${name} (${bytes(file.size)}).`;
    } catch (error) {
      this.status = signal.aborted ? "Cancelled." : html`<span class="warn">${errorText(error)}</span>`;
    }
    this.saving = null;
  }

  #make(format: Format, signal: AbortSignal): Promise<Blob> {
    const { link, title, attributes } = this.#embedding;
    const site = isReachable(location) ? new URL(".", location.href).href : "none";
    const playground = this.#isFigure ? site : undefined;
    if (format === "HTML") return singleFile(this.run.script, title, { story: link, ...attributes, playground });

    const progress = (fraction: number) => {
      this.progress = fraction;
    };
    return this.preview.toBlob(format.toLowerCase() as Lowercase<typeof format>, { signal, progress });
  }
}
