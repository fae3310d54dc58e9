// Which parts of the page are shown: all of them in the laboratory, and those that an author has chosen for another
// page.

/**
 * The panels of an embedded cluster, in the order of their tabs. In the laboratory these names lead to a section or a
 * place.
 */
export const TABS = [
  { id: "logs", name: "Logs" },
  { id: "kv", name: "Key/value" },
  { id: "history", name: "History" },
  { id: "mapreduce", name: "MapReduce" },
  { id: "checks", name: "Checks" },
  { id: "steps", name: "Steps" },
  { id: "rules", name: "Rules" },
  { id: "stories", name: "Stories" },
  { id: "labs", name: "Labs" },
] as const;
export type Tab = (typeof TABS)[number]["id"];

/** The controls that an author can choose besides Play, with what each of them is. */
export const CONTROLS = {
  step: "buttons that take one step forward or back",
  speed: "a menu for the speed of playback",
  crash: "buttons below the picture that crash the leader or a worker, restart a crashed node and heal the network",
  break: "the same, with the menu of all faults that apply to the run",
  checks: "the verdict of the checks",
  timeline: "the timeline, on which a reader can go back in time",
  editor: "an editor with the code of your protocol",
  claims: "the properties of your protocol, each with its verdict",
} as const;
export type Control = keyof typeof CONTROLS;

export interface Parts {
  /** Whether this is the laboratory. It also has the keys, the lessons and all dialogs. */
  readonly all: boolean;
  readonly controls: ReadonlySet<Control>;
  readonly panels: readonly Tab[];
}

const names = Object.keys(CONTROLS) as Control[];

export const ALL: Parts = {
  all: true,
  controls: new Set(names),
  panels: TABS.map(({ id }) => id),
};

/** The panels that an author can choose. The others lead to other parts of the laboratory. */
export const PANELS = ALL.panels.filter((panel) => panel !== "stories" && panel !== "labs");

/** The value of `panel` that shows only an author's job. It is no tab, and takes the place of all other parts. */
export const CODE_PANEL = "code";

export const NONE: Parts = { all: false, controls: new Set(), panels: [] };

/** The error for a `word` that is not `what`, such as "a panel". The engine can find the nearest of the `valid` ones. */
export class UnknownPart extends Error {
  constructor(
    readonly what: string,
    readonly word: string,
    readonly valid: readonly string[],
  ) {
    super(`${word} is not ${what}`);
  }
}

/** Returns an element's list of controls. The other name, `controls`, is a boolean in HTML, so minifiers drop the value. */
export const buttonsOf = (element: Element): string | null =>
  element.getAttribute("buttons") ?? element.getAttribute("controls");

/**
 * Parses an embedding author's lists of controls and panels, such as `step, crash`. The controls `all` give the whole
 * laboratory. Throws for an unknown name.
 */
export function partsOf(controls: string | null, panels: string | null): Parts {
  if (controls === "all") return ALL;
  if (panels?.includes("diagram")) throw new Error('The diagram is not a panel. Write picture="diagram".');
  if (panels === CODE_PANEL) return NONE;

  const chosen = parseNames(panels, [...PANELS, CODE_PANEL], "a panel");
  const tabs = chosen.filter((name) => name !== CODE_PANEL);
  if (tabs.length < chosen.length) throw new Error('The panel “code” stands alone. Write panel="code".');
  return {
    all: false,
    controls: new Set(parseNames(controls, names, "a control")),
    panels: tabs,
  };
}

/** Splits a list at commas and spaces. Throws for a name that is not in `known`; `what` is the noun for that error. */
function parseNames<T extends string>(text: string | null, known: readonly T[], what: string): T[] {
  return (text ?? "")
    .split(/[\s,]+/)
    .filter(Boolean)
    .map((word) => {
      const name = known.find((one) => one === word);
      if (!name) throw new UnknownPart(what, word, known);
      return name;
    });
}

/** The names by which an author's style sheet reaches into the element, with `::part`. */
export const PARTS = "stage, story, panel, controls, editor, claims";
