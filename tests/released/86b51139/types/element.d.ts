// <split-brain>, a live cluster in any page, and the same in a frame of another site. Importing this module registers the element.

/** What a cluster tells its page. */
export interface ClusterEvents {
  /** The story has come to another of its beats, counted from 1. */
  beat: CustomEvent<{ beat: number; of: number }>;
  /** A server leads a term. */
  leader: CustomEvent<{ name: string; term: number }>;
  /** The log is committed up to this index. */
  commit: CustomEvent<{ index: number }>;
  /** A property is broken, such as `election-safety`, or a claim of a protocol. */
  violation: CustomEvent<{ property: string; means: string }>;
  /** The reader has reached the goal of a challenge, with so many acts. */
  solved: CustomEvent<{ acts: number }>;
}

/** A cluster, in this page or in a frame. */
export interface Cluster extends EventTarget {
  /**
   * Does one thing, after all that was asked before:
   *
   * - `open raft/election`: opens a story, a story's file such as `lost-leader.txt`, or the part after `#` of a shared link
   * - `play`, `pause`, `step`, `back`, `skip 2 s`
   * - `beat 3`: plays to a beat of the story if it is the next one, else jumps there
   * - `crash leader`, `put C1 x 1`, `partition S1 S2 | others` …: any deed of the scenario language
   * - with a protocol also `ask N1 propose "red"`, `change "disk" to "memory"`, `restore`, `rerun`, `find` and `show "const acceptor"`
   *
   * Rejects with an error that says what would be right. The reader sees it too.
   */
  do(command: string): Promise<void>;
  addEventListener<E extends keyof ClusterEvents>(
    type: E,
    listener: (event: ClusterEvents[E]) => void,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener(
    type: string,
    listener: EventListenerOrEventListenerObject | null,
    options?: boolean | AddEventListenerOptions,
  ): void;
}

/**
 * `<split-brain story="raft/election" controls="step crash" panel="logs"></split-brain>`
 *
 * It starts when it comes near the window, and pauses while it is away. `story` is the name of a story, the address of a story's file, or a link.
 * A story can also stand between the tags, in `<script type="text/splitbrain-story">`.
 *
 * `<split-brain protocol="gossip.js" nodes="5"></split-brain>` runs a protocol in JavaScript, with its editor and its claims. `protocol` is the
 * address of a file or a name on the shelf, such as `paxos`. The program can also stand in `<script type="text/splitbrain-protocol">`.
 */
export declare class SplitBrain extends HTMLElement implements Cluster {
  do(command: string): Promise<void>;
  addEventListener<E extends keyof ClusterEvents>(
    type: E,
    listener: (event: ClusterEvents[E]) => void,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener<E extends keyof HTMLElementEventMap>(
    type: E,
    listener: (event: HTMLElementEventMap[E]) => void,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener(
    type: string,
    listener: EventListenerOrEventListenerObject | null,
    options?: boolean | AddEventListenerOptions,
  ): void;
}

/** Returns the cluster in a frame that shows `embed.html`. */
export declare function connect(frame: HTMLIFrameElement): Cluster;

/**
 * Lets the text in `root` steer the clusters beside it: what has an attribute `data-splitbrain="beat 3"`, and links to
 * `#splitbrain:crash-leader`. It is done for the whole page once it has loaded, and whenever a cluster is added; call it for text that comes later.
 */
export declare function steer(root: ParentNode): void;

declare global {
  interface HTMLElementTagNameMap {
    "split-brain": SplitBrain;
  }
}
