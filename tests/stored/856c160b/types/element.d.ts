// <split-brain>, a live cluster in any page, and the same in a frame of another site. Importing this module registers the element.

/** The events that a cluster emits. */
export interface ClusterEvents {
  /** The story has come to another of its beats, counted from 1. */
  beat: CustomEvent<{ beat: number; of: number }>;
  /** A server leads a term. */
  leader: CustomEvent<{ name: string; term: number }>;
  /** The log is committed up to this index. */
  commit: CustomEvent<{ index: number }>;
  /** A property is violated, such as `election-safety` or one that a protocol declares. */
  violation: CustomEvent<{ property: string; means: string }>;
  /** The reader has reached the goal of a challenge, with this number of actions. */
  solved: CustomEvent<{ acts: number }>;
}

/** A cluster, in this page or in a frame. */
export interface Cluster extends EventTarget {
  /**
   * Runs one command, after all earlier ones have finished:
   *
   * - `open raft/election`: opens a story, a story's file such as `lost-leader.txt`, or the part after `#` of a shared link
   * - `play`, `pause`, `step`, `back`, `skip 2 s`
   * - `picture diagram`, likewise `ring`, `logs`, `service` and `flow`, and `picture` for the usual one
   * - `beat 3`: plays to a beat of the story if it is the next one, else jumps there
   * - `next`, `previous`: goes one beat forward or back
   * - `crash leader`, `put C1 x 1`, `partition S1 S2 | others` …: any action of the scenario language
   * - with workers also `run`, `run inverted-index`, `follow whale` and `follow`, which follows no key
   * - with a protocol also `ask N1 propose "red"`, `change "disk" to "memory"`, `restore`, `rerun`, `find` and `show "const acceptor"`
   *
   * Rejects with an error that explains the correct usage. The reader sees it too.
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

export type ImageFormat = "svg" | "png" | "gif";

/** A GIF takes a while: `signal` cancels it, and `progress` gets a number from 0 to 1. */
export interface ImageOptions {
  signal?: AbortSignal;
  progress?(fraction: number): void;
}

/**
 * `<split-brain story="raft/election" buttons="step crash" panel="logs"></split-brain>`
 *
 * It starts when it comes near the window, and pauses while it is away. `story` is the name of a story, the address of a story's file, a link, or a
 * saved run, as a file or as its JSON. A story can also be written between the tags, in `<script type="text/splitbrain-story">`.
 *
 * `<split-brain figure story="kv/retry" from="beat 2" autoplay></split-brain>` is a figure: one picture, a scrubber and a caption.
 *
 * `<split-brain panel="mapreduce"></split-brain>` shows the data flow of a job that the reader or the command `run` starts.
 * With `panel="code"` it shows only the code, the input and the data flow of its story's job, with Run and Reset.
 *
 * `<split-brain protocol="gossip.js" nodes="5"></split-brain>` runs a protocol in JavaScript, with its editor and its properties. `protocol` is the
 * address of a file or the name of an example, such as `paxos`. The program can also be in `<script type="text/splitbrain-protocol">`.
 */
export declare class SplitBrain extends HTMLElement implements Cluster {
  /** Reflects the attribute: `ring`, `logs`, `service`, `flow`, `diagram`, or empty for the usual picture. */
  picture: string;
  /** Returns a figure with its caption as an image: the moment shown as SVG or PNG, or its whole range as a GIF. */
  toBlob(format: ImageFormat, options?: ImageOptions): Promise<Blob>;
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
 * Lets the text in `root` control the clusters beside it: elements with an attribute `data-splitbrain="beat 3"`, and links to
 * `#splitbrain:crash-leader`. This happens for the whole page once it has loaded, and whenever a cluster is added; call it for text added later.
 */
export declare function steer(root: ParentNode): void;

/** The attributes of the element, as docs/reference/embedding.md and docs/reference/figures.md describe them. */
export interface SplitBrainAttributes {
  story?: string;
  protocol?: string;
  nodes?: number | string;
  buttons?: string;
  /** Another name for `buttons`. HTML minifiers remove its value. */
  controls?: string;
  panel?: string;
  picture?: string;
  select?: string;
  follow?: string;
  theme?: string;
  confirm?: boolean | string;
  figure?: true | "";
  from?: string;
  to?: string;
  caption?: string;
  stepped?: boolean | "";
  autoplay?: boolean | "";
  loop?: boolean | "";
  actions?: string;
  playground?: string;
}

// biome-ignore lint/suspicious/noTsIgnore: only a project without React's types has an error here.
// @ts-ignore
declare module "react" {
  // biome-ignore lint/suspicious/noTsIgnore: as above.
  // @ts-ignore
  type SplitBrainProps = HTMLAttributes<HTMLElement> & (ClassAttributes<SplitBrain> | ClassAttributes<HTMLElement>);
  interface SplitBrainElements {
    "split-brain": SplitBrainProps & SplitBrainAttributes & { class?: string };
  }
  namespace JSX {
    // The element is inherited, so that a project's own declaration of it is no duplicate.
    interface IntrinsicElements extends SplitBrainElements {}
  }
}

declare global {
  interface HTMLElementTagNameMap {
    "split-brain": SplitBrain;
  }
}
