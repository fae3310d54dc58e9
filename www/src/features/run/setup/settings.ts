// The settings of a new run, in groups, and the groups that each system shows first. The engine's table of settings
// (core/src/cluster/config/table.rs) has the label and the limits of each.

import type { Config, FormField } from "@splitbrain/shared/internal/engine.js";
import { DEFAULT_GUEST_OPTIONS } from "../../../engine/guest.js";
import type { System } from "../../../model/fault-table.js";

/** A field of the form. Its limits are in the unit that its label names. */
export interface Setting {
  readonly label: string;
  readonly title?: string;
  /** The values to choose from, with their names. Other settings are numbers, or a shortest and a longest time. */
  readonly choices?: Readonly<Record<string, string>>;
  readonly min?: number;
  readonly max?: number;
  /** How many of the engine's units the unit in the label has. */
  readonly unit?: number;
  /** Whether fractions of that unit are refused. */
  readonly isWhole?: boolean;
  /** What an empty field means. Other fields must not be empty. */
  readonly empty?: string;
}

export type Group = { readonly [K in keyof Config]?: Setting };

/** The heading of each group after that of the nodes, in the order of the form. */
export const HEADINGS = {
  raft: "Raft",
  service: "Key/value service",
  mapreduce: "MapReduce",
  network: "Network and disks",
} as const satisfies Record<Exclude<FormField["group"], "nodes">, string>;
export type GroupName = keyof typeof HEADINGS;

/** The group that is unfolded for each system. */
export const FIRST_GROUP: Readonly<Record<System, GroupName>> = {
  raft: "raft",
  kv: "service",
  shards: "raft",
  mapreduce: "mapreduce",
  protocol: "raft",
};

/** The further kinds of node of a sharded service, by their names in `Config.others`. */
export const SHARD_NODES: Readonly<Record<string, Setting>> = {
  replica: {
    label: "Groups",
    title: "Each group is a Raft cluster of three replicas",
    min: 1,
    max: 5,
    unit: 3,
    isWhole: true,
  },
  controller: { label: "Controllers", title: "They move shards between the groups", min: 1, max: 3 },
  user: { label: "Clients", min: 1, max: 6 },
};

/** The settings that MIT's labs 1 to 3 have too. */
const OF_LABS: readonly string[] = [
  "heartbeat",
  "electionTimeout",
  "service",
  "maxRaftState",
  "mapReduce",
] satisfies (keyof Config)[];

/** Splits a group into the settings of the labs and the others. */
export function splitByLabs(group: Group): [ofLabs: Group, others: Group] {
  const part = (isOfLabs: boolean): Group =>
    Object.fromEntries(Object.entries(group).filter(([name]) => OF_LABS.includes(name) === isOfLabs));
  return [part(true), part(false)];
}

const ON_OFF = { false: "off", true: "on" };

/** Returns the settings of one group, in the order of the form. */
export function groupOf(fields: readonly FormField[], group: FormField["group"]): Group {
  const inGroup = fields.filter((field) => field.group === group).sort((a, b) => a.position - b.position);
  return Object.fromEntries(inGroup.map((field) => [field.name, settingOf(field)]));
}

/** Converts a field of the engine, whose limits are in the engine's units. */
function settingOf(field: FormField): Setting {
  const inUnit = (limit: number | null) => (limit === null ? undefined : limit / (field.unit ?? 1));
  return {
    label: field.label,
    title: field.title ?? undefined,
    choices: choicesOf(field),
    min: inUnit(field.min),
    max: inUnit(field.max),
    unit: field.unit ?? undefined,
    empty: field.empty ?? undefined,
  };
}

function choicesOf(field: FormField): Setting["choices"] {
  if (typeof field.default === "boolean") return ON_OFF;
  return field.choices.length > 0 ? Object.fromEntries(field.choices) : undefined;
}

/** Returns `config` with the defaults that the engine leaves out of a configuration, so that the form can show them. */
export function withDefaults(config: Config, fields: readonly FormField[]): Config {
  const defaults = fields.filter((field) => field.default !== null).map((field) => [field.name, field.default]);
  return { ...Object.fromEntries(defaults), ...config };
}

/**
 * Returns the form's initial configuration: `defaults`, with the values of the run `last` for the settings that the
 * form shows, and with its user's Raft, if any. Other settings are not copied: the new run would inherit a switched-off
 * rule unseen. Nothing is copied from a test's run.
 */
export function initialConfig(fields: readonly FormField[], defaults: Config, last: Config | null): Config {
  const base = withDefaults(structuredClone(defaults), fields);
  if (!last || last.protocol || last.host === "tester") return base;
  if (Boolean(last.others?.replica) !== Boolean(base.others?.replica)) return base;
  // A number above the form's maximum is not copied.
  const copied = fields.filter(({ name, max }) => {
    const value = last[name];
    return value !== undefined && !(typeof value === "number" && max !== null && value > max);
  });
  const ownRaft = last.program
    ? { program: last.program, host: last.host, seating: last.seating?.service ? last.seating : DEFAULT_GUEST_OPTIONS }
    : {};
  const names = [...copied.map(({ name }) => name), ...(last.others?.replica ? ["others"] : [])];
  // The form does not show the places of single nodes, and these may not exist in the new run.
  const { bandwidth = null, diskBandwidth = null, serviceTime = 0, topology = null } = last;
  const deployment = { bandwidth, diskBandwidth, serviceTime, topology: topology && { ...topology, placement: {} } };
  return {
    ...base,
    ...Object.fromEntries(names.map((name) => [name, last[name as keyof Config]])),
    // The engine leaves this setting out if it is on, whereas the place may have it off.
    pipelining: last.pipelining ?? true,
    ...deployment,
    ...ownRaft,
  };
}
