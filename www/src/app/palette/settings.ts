// The palette's entries for settings. Each opens the form that has the setting, at its field.

import type { FormField } from "@splitbrain/shared/internal/engine.js";
import { JOB_SETTINGS, type JobSetting } from "../../features/mapreduce/column/job-settings.js";
import type { MapReduce } from "../../features/mapreduce/panel.js";
import type { NewRun } from "../../features/run/setup/new-run.js";
import { PLACES, type RunPlace } from "../../model/places.js";
import type { Page } from "../page.js";
import type { Entry } from "./entries.js";
import { SETTING_ALIASES } from "./vocabulary.js";

/** The places in which each group of settings matters. From any other place, a setting leads to the first of them. */
const HOMES: Readonly<Record<FormField["group"], readonly [RunPlace, ...RunPlace[]]>> = {
  nodes: ["raft", "kv", "mapreduce"],
  raft: ["raft", "kv", "shards"],
  service: ["kv", "raft"],
  mapreduce: ["mapreduce"],
  network: ["raft", "kv", "shards", "mapreduce"],
};

export async function runSettingEntries(page: Page): Promise<Entry[]> {
  const { fields } = await page.connection.settings();
  // A setting that both forms have is easier to change beside the job.
  const onlyOfRun = fields.filter(({ name }) => !(name in JOB_SETTINGS));
  return onlyOfRun.map(({ name, group, label, title, choices }) => {
    const place = HOMES[group].find((one) => one === page.route?.place) ?? HOMES[group][0];
    const run = async () => {
      const workspace = await workspaceAt(page, place);
      await workspace.openDialog("sb-new-run");
      await workspace.renderRoot.querySelector<NewRun>("sb-new-run")?.showSetting(name);
    };
    return {
      group: "Settings",
      title: label,
      about: title ?? "",
      aliases: SETTING_ALIASES[name],
      keywords: [name, ...choices.flat()].join(" "),
      system: place,
      note: `New run in ${PLACES[place].name}`,
      run,
    };
  });
}

export const jobSettingEntries = (page: Page): Entry[] =>
  (Object.keys(JOB_SETTINGS) as JobSetting[]).map((name) => ({
    group: "Settings",
    title: JOB_SETTINGS[name].label,
    about: JOB_SETTINGS[name].about,
    aliases: SETTING_ALIASES[name],
    system: "mapreduce",
    note: "in MapReduce",
    run: async () => {
      const workspace = await workspaceAt(page, "mapreduce");
      await workspace.panels.open("mapreduce");
      await workspace.renderRoot.querySelector<MapReduce>("sb-mapreduce")?.showSetting(name);
    },
  }));

/** Goes to a place. If it is shown already, it keeps its address and its view. */
const workspaceAt = async (page: Page, place: RunPlace) =>
  page.route?.place === place ? page.workspaceOf(place) : page.visit(place);
