// What an experiment consists of. `presets/` has them all.

import type { Config, Playground } from "@splitbrain/shared/internal/engine.js";
import type { Connection } from "../../../engine/connection.js";
import type { Metric, Setup } from "../../../model/measurements/setup.js";
import type { Point } from "./points.js";

export interface Experiment<S extends Setup = Setup> {
  readonly title: string;
  /** A description of the set-up, for the list and the top of the page. */
  readonly about: string;
  /** The place whose run is the base, unless the experiment brings its own. */
  readonly place?: "kv" | "mapreduce";
  /** The story that follows, if the experiment is part of the course. */
  readonly nextLesson?: string;
  /** An experiment with a question waits for the user's guess. Any other runs at once. */
  readonly question?: Question;
  readonly published?: readonly Publication[];
  readonly notes?: readonly Note<S>[];
  /** Returns the base and the settings of the experiment. It may reject with an error for the user. */
  design(sources: Sources): Promise<Design<S>>;
}

export interface Sources {
  /** The engine's settings for a network. */
  network(name: Parameters<typeof Playground.preset>[0]): Promise<Partial<Config>>;
  /** The run of the experiment's `place`. */
  readonly connection?: Connection;
}

export interface Design<S extends Setup = Setup> {
  readonly base: S;
  /** The settings that the user can vary. The page begins by varying the first one. */
  readonly settings: readonly [Setting<S>, ...Setting<S>[]];
  /** A setting with two values, each of which gets a curve. */
  readonly curves?: Setting<S>;
  readonly metrics: readonly [Metric, ...Metric[]];
  /** A description that replaces `about`, if the base comes from the user's run. */
  readonly summary?: string;
  /** The number of runs of a point. Their seeds count from 1. */
  seeds(setup: S): number;
}

/** A setting that an experiment can vary. Its values are texts, as the user reads and types them. */
export interface Setting<S extends Setup = Setup> {
  /**
   * The name of the setting. A numeric setting is named by a plural ("Servers"), or has its unit after a comma
   * ("Writes, %").
   */
  readonly label: string;
  readonly values: readonly string[];
  /** The limits of a setting whose values are whole numbers, or ranges of two. The user can type such values. */
  readonly numbers?: { readonly min: number; readonly max: number; readonly areRanges?: boolean };
  read(setup: S): string;
  apply(setup: S, value: string): S;
}

/** An explanation beside the chart. */
export interface Note<S extends Setup = Setup> {
  readonly heading: string;
  readonly text: string;
  /** Returns true if the text is true of a chart whose points have these set-ups. Only then is the note shown. */
  describes(setups: readonly S[]): boolean;
}

/** The results of a real system. */
export interface Publication {
  readonly source: string;
  /** The settings in which the source differs from the base. */
  readonly changed?: ReadonlyMap<Setting, string>;
  /** What the source reports, by the value of the first setting. */
  readonly values: Readonly<Record<string, Published>>;
}

export interface Published {
  readonly statement: string;
  /** The figures that can be drawn beside our medians. */
  readonly figures?: Partial<Record<Metric, number>>;
}

export interface Question {
  readonly text: string;
  readonly choices: readonly string[];
  /** Finds the right choice in the complete points of the first setting; null if they do not decide it. */
  judge(points: readonly Point[]): { readonly right: number; readonly because: string } | null;
}
