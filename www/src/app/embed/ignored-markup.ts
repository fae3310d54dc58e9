// Tells the author of a page about markup that the element ignores.

import { buttonsOf, CODE_PANEL } from "../../model/parts.js";
import { beginsStory } from "../../model/story-start.js";
import { sourceIn } from "../shell/source.js";
import { ATTRIBUTES } from "./attributes.js";

const SCRIPT_TYPES = ["text/splitbrain-story", "text/splitbrain-protocol"];
const ONLY_FOR_FIGURES = ["from", "to", "caption", "stepped", "autoplay", "loop", "actions", "playground"];
const NOT_FOR_FIGURES = ["buttons", "controls", "panel"];
/** Ours that are read once, those of HTML whose property has another name, and that of Kramdown. */
const OTHER_ATTRIBUTES = ["confirm", "playground", "standalone", "class", "tabindex", "exportparts", "markdown"];

/** Frameworks add attributes too, but their names have a sign such as a hyphen. */
const isUnknown = (name: string): boolean =>
  /^[a-z]+$/.test(name) && !(name in HTMLElement.prototype) && ![...ATTRIBUTES, ...OTHER_ATTRIBUTES].includes(name);

const quoted = (names: readonly string[]): string => names.map((name) => `“${name}”`).join(", ");

function aboutAttributes(element: Element): string[] {
  const names = element.getAttributeNames();
  const warnings = names.filter(isUnknown).map((name) => {
    const meant =
      name === "src" ? "story" : ATTRIBUTES.find((known) => known.startsWith(name) || name.startsWith(known));
    return `There is no attribute “${name}”.${meant ? ` Did you mean “${meant}”?` : ""}`;
  });
  // That happens only on the published site, and not in a preview.
  if (element.getAttribute("controls") === "" && !names.includes("buttons"))
    warnings.push(
      "The attribute “controls” has no value. A minifier may have removed it. " +
        'Use its other name, as in buttons="step crash", or buttons="" for none.',
    );
  if (element.getAttribute("panel") === CODE_PANEL || buttonsOf(element) === "all") return warnings;

  const isFigure = names.includes("figure");
  const misplaced = names.filter((name) => (isFigure ? NOT_FOR_FIGURES : ONLY_FOR_FIGURES).includes(name));
  if (misplaced.length === 0) return warnings;
  const warning = isFigure
    ? `A figure ignores ${quoted(misplaced)}. Use “actions”, or remove “figure”.`
    : `Only a figure has ${quoted(misplaced)}. Add the attribute “figure”.`;
  return [...warnings, warning];
}

function aboutContent(element: Element): string[] {
  const remedy = `Put a story into <script type="${SCRIPT_TYPES[0]}">.`;
  const scripts = [...element.querySelectorAll<HTMLScriptElement>(":scope > script")];
  const unread = scripts.filter(({ type }) => !SCRIPT_TYPES.includes(type));
  if (unread.length > 0) return unread.map(({ type }) => `A script of the type “${type}” is ignored. ${remedy}`);

  // Any other text is what readers see until the cluster has loaded.
  const isBareStory = scripts.length === 0 && !sourceIn(element, "story") && beginsStory(element.textContent);
  return isBareStory ? [`The text between the tags is not run. ${remedy}`] : [];
}

/** A notice would reach every reader of the page, so only the console has a warning. */
export function warnAuthor(text: string): void {
  console.warn(`splitbrain: ${text}`);
}

export function warnOfIgnoredMarkup(element: Element): void {
  for (const text of [...aboutAttributes(element), ...aboutContent(element)]) warnAuthor(text);
}
