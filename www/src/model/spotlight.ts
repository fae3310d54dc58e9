// What a picture highlights at a stop of a story, and which parts the story leaves out.

import type { Node, NodeId, StopSubject, StorySubject } from "@splitbrain/shared/internal/engine.js";
import { isReached, type RunPosition } from "./narration.js";
import { needsOf, type StoryNeeds, type StoryParts } from "./service/story-needs.js";

export type SubjectOf<Kind extends StorySubject["is"]> = Extract<StorySubject, { is: Kind }>;
export type ServerPart = SubjectOf<"part">["part"];

/** A stop, with what it is about. */
export interface Spotlight extends RunPosition {
  /** What its `show` lines name. */
  readonly subjects: readonly StopSubject[];
  /** Without such lines: the nodes that its text mentions by a numbered name. */
  readonly mentioned: readonly NodeId[];
  /** The subjects of all stops. */
  readonly ofStory: readonly StopSubject[];
  readonly needs: StoryNeeds;
  /** Whether the picture leaves out the parts that no subject of the story names, and draws the others larger. */
  readonly isSimplified: boolean;
  /** Whether a question is open, whose answer the picture must not state. */
  readonly isAsking?: boolean;
}

/** Returns the spotlight of each of a story's stops. A story with `show` lines is always simplified. */
export function spotlightsOf(story: StoryParts, isSimplified = false): Spotlight[] {
  const ofStory = story.stops.flatMap(({ subjects }) => subjects);
  const ofAllStops = { ofStory, needs: needsOf(story), isSimplified: isSimplified || ofStory.length > 0 };
  return story.stops.map(({ at, step, subjects, mentioned }) => ({ at, step, subjects, mentioned, ...ofAllStops }));
}

const ofKind = <Kind extends StorySubject["is"]>(subjects: readonly StorySubject[], kind: Kind) =>
  subjects.filter((subject): subject is SubjectOf<Kind> => subject.is === kind);

export const subjectsOf = <Kind extends StorySubject["is"]>(
  spotlight: Spotlight | null,
  kind: Kind,
): SubjectOf<Kind>[] => ofKind(spotlight?.subjects ?? [], kind);

export const subjectsOfStory = <Kind extends StorySubject["is"]>(
  spotlight: Spotlight | null,
  kind: Kind,
): SubjectOf<Kind>[] => ofKind(spotlight?.ofStory ?? [], kind);

export const isSimplified = (spotlight: Spotlight | null): boolean => spotlight?.isSimplified ?? false;

export const hasArrived = (spotlight: Spotlight | null, moment: RunPosition): boolean =>
  spotlight !== null && isReached(moment, spotlight);

/** Whether a subject is about `node`. One without a node is about all servers. */
function concerns(subject: StorySubject, { id, kind }: Node): boolean {
  if (subject.is === "message") return subject.from === id || subject.to === id;
  return "node" in subject && (subject.node === null ? kind === "server" : subject.node === id);
}

/** Returns the class of a node's drawing. It has none if the stop is about no node. */
export function prominenceOf(
  spotlight: Spotlight | null,
  node: Node,
  all: readonly Node[],
): "featured" | "dimmed" | "" {
  if (!spotlight) return "";
  const isFeatured = (one: Node): boolean =>
    spotlight.mentioned.includes(one.id) || spotlight.subjects.some((subject) => concerns(subject, one));
  if (isFeatured(node)) return "featured";
  return all.some(isFeatured) ? "dimmed" : "";
}

export const showsEntry = (spotlight: Spotlight | null, server: NodeId, index: number): boolean =>
  subjectsOf(spotlight, "entries").some(
    ({ node, first, last }) => (node ?? server) === server && first <= index && index <= last,
  );

export const showsPart = (spotlight: Spotlight | null, server: NodeId, wanted: ServerPart): boolean =>
  subjectsOf(spotlight, "part").some(({ node, part }) => part === wanted && (node ?? server) === server);

export const nameOf = ({ name, isLost }: SubjectOf<"message">): string => (isLost ? `${name}: lost` : name);

/** Returns the stop's messages that have been sent by this step. */
export const sentMessages = (spotlight: Spotlight | null, step: number): SubjectOf<"message">[] =>
  subjectsOf(spotlight, "message").filter(({ sentIn }) => sentIn <= step);
