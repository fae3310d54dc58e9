// What the palette can find. Each kind of entry comes from the table that the rest of the page uses for it.

import { tracked } from "../../engine/clock.js";
import { listing } from "../../engine/stories.js";
import { loadExamples } from "../../features/addons/workshop/examples.js";
import { CHALLENGE, ownProtocols, STARTER } from "../../features/addons/workshop/sources.js";
import { catalogueOf, entriesIn, lessonsIn } from "../../features/lessons/entries.js";
import { addServer } from "../../features/raft/add-server.js";
import { PROTOCOL } from "../../model/fragments.js";
import { addressOf, PLACES, type PlaceId } from "../../model/places.js";
import type { Page } from "../page.js";
import { PICTURES } from "../shell/scene.js";
import { THEMES } from "../shell/theme.js";
import type { Workspace } from "../workspace.js";
import type { Findable, Group } from "./ranking.js";
import { entriesElsewhere, faultEntries, ruleEntries } from "./run-entries.js";

export interface Entry extends Findable {
  /** A few words at the end of its row: its state, its length or its key. */
  readonly note?: string;
  readonly isWarning?: boolean;
  /** Whether it is listed while the field is empty. */
  readonly isSuggested?: boolean;
  run(): unknown;
}

const SUGGESTED_PLACES: readonly PlaceId[] = ["raft", "kv", "shards", "mapreduce", "learn"];
/** Every typed word must match, and people search for “9 servers”. */
const SIZES = "1 2 3 4 5 6 7 8 9 three five seven nine";
/** The lessons have entries of their own, and so have the papers' experiments. */
const UNLISTED_PLACES: readonly PlaceId[] = ["lesson", "elections", "sort"];

/** Returns the entries that need no download. */
export function localEntries(page: Page): Entry[] {
  const { workspace } = page;
  const view = workspace?.connection.view;
  if (!workspace || !view) return [...places(page), ...jobActions(page), ...pageActions(page)];
  return [
    ...places(page),
    ...faultEntries(workspace, view),
    ...runActions(workspace),
    ...jobActions(page),
    ...pageActions(page),
    ...ruleEntries(page, view.rules, workspace),
  ];
}

/** Returns the other entries in several lists, so that one that cannot be downloaded does not hide the others. */
export const downloadedEntries = (page: Page): Promise<Entry[]>[] => [
  learning(page),
  protocols(page),
  ...(page.workspace?.connection.view ? [] : [entriesElsewhere(page)]),
];

/** An address with a fragment is a place of this page. Any other is a page beside it. */
const link = (page: Page, address: string) => () =>
  address === "" || address.startsWith("#") ? page.router.go(address) : location.assign(address);

function places(page: Page): Entry[] {
  const ids = (Object.keys(PLACES) as PlaceId[]).filter((id) => !UNLISTED_PLACES.includes(id));
  return ids.map((id) => ({
    group: "Places",
    title: PLACES[id].name,
    about: PLACES[id].about,
    isSuggested: SUGGESTED_PLACES.includes(id) && id !== page.route?.place,
    run: link(page, PLACES[id].address),
  }));
}

function pageActions(page: Page): Entry[] {
  const themes = THEMES.map(
    (theme): Entry => ({
      group: "Actions",
      title: `Use the ${theme} theme`,
      keywords: "mode colours colors settings",
      note: theme === page.theme ? "In use" : "",
      run: () => page.setTheme(theme),
    }),
  );
  return [
    ...themes,
    {
      group: "Actions",
      title: "Help",
      about: "Shortcuts and legend, and the manuals",
      keywords: "shortcuts keys keyboard legend docs colours colors",
      run: () => page.showHelp(),
    },
  ];
}

function runActions(workspace: Workspace): Entry[] {
  const { connection, panels, scenes, system } = workspace;
  const action = (title: string, about: string, run: () => unknown): Entry => ({ group: "Actions", title, about, run });
  const newRun = action("New run…", "Choose the number of servers and clients, the network and the disks", () =>
    workspace.openDialog("sb-new-run"),
  );
  return [
    { ...action(connection.playing ? "Pause" : "Play", "", () => connection.toggle()), keywords: "play pause stop" },
    action("Step forward", "Run one step", () => connection.step()),
    action("Step back", "Undo one step", () => connection.stepBack()),
    ...(system === "protocol"
      ? []
      : [
          {
            ...newRun,
            keywords: `settings reset seed network cluster size more add servers clients workers nodes ${SIZES}`,
            isSuggested: true,
          },
        ]),
    ...(system === "raft" || system === "kv"
      ? [
          {
            ...action("Add a server", "It joins the running cluster", () => addServer(connection)),
            keywords: "node member",
          },
          action("Change members…", "Add, remove or replace servers", () => workspace.openDialog("sb-members")),
        ]
      : []),
    {
      ...action("Share…", "A link, a QR code or a file", () => workspace.openDialog("sb-share")),
      keywords: "save export open",
      isSuggested: true,
    },
    action("Present", "Fill the screen, for a projector", () => workspace.presenter.set(true)),
    ...scenes.offered.map(
      (scene): Entry => ({
        group: "Views",
        title: scenes.nameOf(scene),
        about: PICTURES[scene].title,
        note: scene === scenes.shown ? "Shown" : "",
        run: () => scenes.choose(scene),
      }),
    ),
    ...panels.details.map(
      ({ id, name, about }): Entry => ({ group: "Views", title: `Show ${name}`, about, run: () => panels.open(id) }),
    ),
  ];
}

function jobActions(page: Page): Entry[] {
  const runJob = async () => {
    const { connection } = page.workspace?.system === "mapreduce" ? page.workspace : await page.visit("mapreduce");
    await (await tracked(import("../../features/mapreduce/run.js"))).runDraft(connection);
  };
  return [
    {
      group: "Actions",
      title: "Run the job",
      about: "Submit the chosen program and input",
      keywords: "start again count words",
      isSuggested: page.route?.place === "mapreduce",
      run: runJob,
    },
    {
      group: "Actions",
      title: "Write map and reduce",
      about: "Edit the program of a job, with a live preview",
      keywords: "editor code javascript csv",
      run: link(page, addressOf({ place: "mapreduce", scene: "program" })),
    },
  ];
}

async function learning(page: Page): Promise<Entry[]> {
  const catalogue = catalogueOf(await listing());
  const lists: [Group, typeof catalogue.museum][] = [
    ["Lessons", lessonsIn(catalogue)],
    ["Challenges", catalogue.challenges],
    ["Tutorials", catalogue.tutorials],
    ["Museum", catalogue.museum],
    ["Stories", entriesIn(catalogue.stories)],
  ];
  const museum: Entry = {
    group: "Places",
    title: "Museum of real bugs",
    about: "Bugs of systems in production, replayed",
    run: link(page, addressOf({ place: "learn", section: "museum" })),
  };
  return [
    museum,
    ...lists.flatMap(([group, entries]) =>
      entries.map(({ name, title, label, about, minutes, address }) => ({
        group,
        title,
        about,
        // The folder of a story would make all of Raft's stories match “raft” as well as the place does.
        keywords: `${name.slice(name.indexOf("/") + 1)} ${label}`,
        note: minutes === null ? "" : `${minutes} min`,
        run: link(page, address),
      })),
    ),
  ];
}

async function protocols(page: Page): Promise<Entry[]> {
  const [examples, { CHALLENGES }] = await Promise.all([
    loadExamples(),
    tracked(import("../../features/addons/workshop/challenges/challenges.js")),
  ]);
  const entry = (group: Group, key: string, title: string, about: string): Entry => ({
    group,
    title,
    about,
    keywords: key,
    note: "JavaScript",
    run: link(page, PROTOCOL + key),
  });
  return [
    ...examples.protocols.map(({ name, title, about }) => entry("Protocols", name, title, about)),
    ...ownProtocols().map(({ key, title }) => entry("Protocols", key, title, "Your own")),
    entry("Protocols", STARTER.key, "Write your own protocol", "Begin with a dozen lines"),
    ...CHALLENGES.map(({ name, title, about }) => entry("Challenges", CHALLENGE + name, title, about)),
  ];
}
