// Where the laboratory keeps its address: in the browser's address bar, or in memory if it is a part of an author's
// page.

export interface AddressBar {
  readonly address: string;
  /** Adds an entry to the history. */
  push(address: string): void;
  replace(address: string): void;
  setTitle(title: string): void;
  /** Calls `changed` when the visitor changes the address. `isNew` is false for Back and Forward. */
  listen(changed: (isNew: boolean) => void): void;
}

/** The state of an entry in the history that the page has shown. */
const SEEN = "seen";

const urlOf = (address: string) => address || location.pathname + location.search;

export class WindowAddress implements AddressBar {
  get address(): string {
    return location.hash;
  }

  push(address: string): void {
    history.pushState(SEEN, "", urlOf(address));
  }

  replace(address: string): void {
    history.replaceState(SEEN, "", urlOf(address));
  }

  setTitle(title: string): void {
    document.title = title;
  }

  listen(changed: (isNew: boolean) => void): void {
    this.replace(this.address);
    // Browsers also send this event when a visitor types another fragment.
    window.addEventListener("popstate", () => {
      const isNew = history.state !== SEEN;
      if (isNew) this.replace(this.address);
      changed(isNew);
    });
  }
}

/** The address, the history and the title of an author's page stay the author's. */
export class MemoryAddress implements AddressBar {
  constructor(public address: string) {}

  push(address: string): void {
    this.address = address;
  }

  replace(address: string): void {
    this.address = address;
  }

  setTitle(): void {}
  listen(): void {}
}
