// The first screen, which stands beside the living Raft cluster: the labs, the three systems, and the lessons.

import { html, svg } from "lit";
import { customElement, state } from "lit/decorators.js";
import { tracked } from "../engine/clock.js";
import { TOUR } from "../model/labs.js";
import { PLACES } from "../model/places.js";
import { Styled } from "../ui/panel.js";
import { progress } from "../ui/progress.js";
import { watched } from "../ui/watched.js";
import { homeStyle } from "./style/home.js";
import "./home-caption.js";

/** A sign for each system, in a box of 40 by 40. */
const SYSTEMS = {
  raft: svg`<path d="M20 8L7 17M20 8l13 9M20 8l-8 25M20 8l8 25" /><circle class="full" cx="20" cy="8" r="5" />
    <circle cx="7" cy="18" r="4" /><circle cx="33" cy="18" r="4" /><circle cx="12" cy="33" r="4" /><circle cx="28" cy="33" r="4" />`,
  kv: [5, 16, 27].map(
    (y) =>
      svg`<rect class="full" x="3" y=${y} width="9" height="8" rx="2" /><path d="M12 ${y + 4}h6" /><rect x="18" y=${y} width="19" height="8" rx="2" />`,
  ),
  mapreduce: svg`<path d="M11 7l18 6M11 7l18 20M11 20l18-7M11 20l18 7M11 33l18-20M11 33l18-6" />
    ${[3, 16, 29].map((y) => svg`<rect x="3" y=${y} width="8" height="8" rx="2" />`)}
    ${[9, 23].map((y) => svg`<rect class="full" x="29" y=${y} width="8" height="8" rx="2" />`)}`,
};

@customElement("sb-home")
export class Home extends Styled {
  static override styles = homeStyle;

  /** The lesson at which a returning visitor can go on. */
  @state() private next: { readonly title: string; readonly address: string } | null = null;

  override connectedCallback() {
    super.connectedCallback();
    const { done, last } = progress();
    // A first visit downloads no lessons.
    if (done.size > 0 || last !== null) void this.#findNextLesson().catch(() => {});
  }

  async #findNextLesson() {
    const [{ lessonToResume }, { listing }] = await Promise.all([
      tracked(import("../features/lessons/resume.js")),
      tracked(import("../engine/stories.js")),
    ]);
    const story = lessonToResume(await listing(), progress())?.story;
    this.next = story ? { title: story.title, address: `#story=${story.name}` } : null;
  }

  override render() {
    const { next } = this;
    const seen = watched();
    const tour = TOUR.find(({ name }) => !seen.has(name))?.address ?? "#learn/labs";
    const learning = next
      ? html`<dt>Continue</dt><dd><a href=${next.address}>${next.title}</a></dd>`
      : html`<dt>Learn</dt><dd><a href="#learn">Lessons, challenges and real bugs</a></dd>`;
    return html`<h1>Break a distributed system, and see why it survives.</h1>
      <a class="labs" href=${tour}><b>Labs 1 to 3 of MIT 6.824</b>
        <span>Start here: MapReduce, Raft and a key/value service, step by step in ${TOUR.length} demonstrations</span><i aria-hidden="true">→</i></a>
      <ul aria-label="Systems to run">${(Object.keys(SYSTEMS) as (keyof typeof SYSTEMS)[]).map(
        (id) => html`<li><a class="system" href=${PLACES[id].address}>
          <svg viewBox="0 0 40 40" aria-hidden="true">${SYSTEMS[id]}</svg>
          <b>${PLACES[id].name}</b> <span>${PLACES[id].about}</span><i aria-hidden="true">→</i></a></li>`,
      )}</ul>
      <dl>
        ${learning}
        <dt>Examples</dt><dd><a href="#mapreduce/example/pagerank">PageRank</a> <a href="#mapreduce/example/join">A join</a></dd>
      </dl>`;
  }
}
