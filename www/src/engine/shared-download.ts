// A large download for which several parts of the page may wait at once.

export interface Watcher {
  /** Receives the progress as a number from 0 to 1, unless the download was complete before. */
  readonly progress?: (fraction: number) => void;
  /** Ends this wait. The download stops when nothing waits for it. */
  readonly signal?: AbortSignal;
}

/** Fetches the files, and passes each response to `read`. */
type Load<Files> = (read: (response: Response) => Promise<Blob>, signal: AbortSignal) => Promise<Files>;

export class SharedDownload<Files> {
  #files: Files | undefined;
  #attempt: { readonly files: Promise<Files>; readonly controller: AbortController } | undefined;
  readonly #watchers = new Set<Watcher>();

  /** `title` names the files in errors, and `bytes` is their total size. */
  constructor(
    private readonly title: string,
    private readonly bytes: number,
    private readonly load: Load<Files>,
  ) {}

  /** Returns the files, or rejects with a message for the user. The next call then tries again. */
  async get(options: Watcher): Promise<Files> {
    if (this.#files) return this.#files;
    // Each wait needs an entry of its own in the set, even if two callers pass the same object.
    const watcher = { ...options };
    const cancelled = this.#rejectOnAbort(watcher.signal);

    if (!this.#attempt) {
      const controller = new AbortController();
      this.#attempt = { controller, files: this.#download(controller.signal) };
    }
    const { controller, files } = this.#attempt;
    this.#watchers.add(watcher);
    watcher.progress?.(0);

    try {
      this.#files = await Promise.race([files, cancelled]);
      return this.#files;
    } finally {
      this.#watchers.delete(watcher);
      if (this.#watchers.size === 0) {
        controller.abort();
        this.#attempt = undefined;
      }
    }
  }

  #rejectOnAbort(signal: AbortSignal | undefined): Promise<never> {
    return new Promise((_, reject) => {
      const cancel = () => reject(new Error(`The download of ${this.title} was cancelled.`));
      if (signal?.aborted) cancel();
      signal?.addEventListener("abort", cancel);
    });
  }

  async #download(signal: AbortSignal): Promise<Files> {
    const incomplete = new Error(`The download of ${this.title} is incomplete. Check the connection, and try again.`);
    let received = 0;

    const read = async ({ body }: Response): Promise<Blob> => {
      const reader = body?.getReader();
      const chunks: BlobPart[] = [];
      for (;;) {
        const next = await reader?.read().catch(() => Promise.reject(incomplete));
        if (!next?.value) return new Blob(chunks);

        chunks.push(next.value);
        received += next.value.length;
        const fraction = Math.min(1, received / this.bytes);
        for (const { progress } of this.#watchers) progress?.(fraction);
      }
    };

    const files = await this.load(read, signal);
    if (received !== this.bytes) throw incomplete;
    return files;
  }
}
