// A large download for which several parts of the page may wait at once.

export interface Watcher {
  /** Gets a number from 0 to 1, unless the download was complete before. */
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
  async get({ ...watcher }: Watcher): Promise<Files> {
    if (this.#files) return this.#files;
    const cancelled = new Promise<never>((_, reject) => {
      const cancel = () => reject(new Error(`The download of ${this.title} was cancelled.`));
      if (watcher.signal?.aborted) cancel();
      watcher.signal?.addEventListener("abort", cancel);
    });
    const controller = this.#attempt?.controller ?? new AbortController();
    this.#attempt ??= { controller, files: this.#download(controller.signal) };
    this.#watchers.add(watcher);
    watcher.progress?.(0);
    try {
      this.#files = await Promise.race([this.#attempt.files, cancelled]);
      return this.#files;
    } finally {
      this.#watchers.delete(watcher);
      if (this.#watchers.size === 0) {
        controller.abort();
        this.#attempt = undefined;
      }
    }
  }

  async #download(signal: AbortSignal): Promise<Files> {
    const incomplete = new Error(`The download of ${this.title} is incomplete. Check the connection, and try again.`);
    let received = 0;
    const files = await this.load(async ({ body }) => {
      const reader = body?.getReader();
      const chunks: BlobPart[] = [];
      for (;;) {
        const next = await reader?.read().catch(() => Promise.reject(incomplete));
        if (!next?.value) return new Blob(chunks);
        chunks.push(next.value);
        received += next.value.length;
        for (const { progress } of this.#watchers) progress?.(Math.min(1, received / this.bytes));
      }
    }, signal);
    if (received !== this.bytes) throw incomplete;
    return files;
  }
}
