// The content of a Go program's memory at one moment. Two images share the pages that are equal, so a row of images of
// one process is small.

/** The size of a page of an image. WebAssembly's own pages are 16 times larger; smaller ones share more. */
const PAGE = 4096;
const WORDS = PAGE / 4;

/** The bytes of a page, four in each number. They never change. */
type Page = Int32Array<ArrayBuffer>;

const ZEROS: Page = new Int32Array(WORDS);

export interface Image {
  readonly pages: readonly Page[];
  /** The bytes that this image does not share with the one before it. */
  readonly added: number;
}

export const EMPTY: Image = { pages: [], added: 0 };

/** The size of the saved memory in bytes. */
export const sizeOf = (image: Image): number => image.pages.length * PAGE;

/** Takes an image of the first `size` bytes. Pages that have not changed are shared with `before`. */
export function takeImage(memory: ArrayBuffer, size: number, before: Image): Image {
  const words = new Int32Array(memory, 0, size / 4);
  const pages: Page[] = new Array(size / PAGE);
  let added = 0;
  for (let i = 0; i < pages.length; i++) {
    const known = before.pages[i] ?? ZEROS;
    const isSame = known === ZEROS ? isZero(words, i * WORDS) : isEqual(words, i * WORDS, known);
    if (isSame) pages[i] = known;
    else {
      pages[i] = words.slice(i * WORDS, (i + 1) * WORDS);
      added += PAGE;
    }
  }
  return { pages, added };
}

/** Fills the memory with an image. */
export function putImage(image: Image, memory: ArrayBuffer): void {
  const words = new Int32Array(memory);
  for (const [i, page] of image.pages.entries()) {
    if (page === ZEROS) words.fill(0, i * WORDS, (i + 1) * WORDS);
    else words.set(page, i * WORDS);
  }
}

/** Whether the words at `from` equal a page. Comparing four in each pass takes two thirds of the time. */
function isEqual(words: Int32Array, from: number, page: Page): boolean {
  for (let i = 0, at = from; i < WORDS; i += 4, at += 4) {
    const isSame =
      words[at] === page[i] &&
      words[at + 1] === page[i + 1] &&
      words[at + 2] === page[i + 2] &&
      words[at + 3] === page[i + 3];
    if (!isSame) return false;
  }
  return true;
}

/**
 * Whether the page at `from` is all zeros. Most pages of a Go program are zeros. Comparing them with a number instead
 * of another page takes half the time.
 */
function isZero(words: Int32Array, from: number): boolean {
  for (let at = from; at < from + WORDS; at += 4) {
    if (words[at] !== 0 || words[at + 1] !== 0 || words[at + 2] !== 0 || words[at + 3] !== 0) return false;
  }
  return true;
}
