// The theme that a visitor has chosen, which this browser keeps, or else that of the page.

import type { LitElement, ReactiveController } from "lit";
import { store, stored } from "../../ui/dom/storage.js";
import type { Theme } from "../../ui/style/palette.js";

export const THEMES = ["system", "light", "dark"] as const;
export type ThemeChoice = (typeof THEMES)[number];

const DARK = "(prefers-color-scheme: dark)";

/**
 * Returns the theme of the page around an element, from its CSS `color-scheme`. If that allows both, the system's
 * preference decides.
 */
function themeAround(element: Element): Theme {
  const scheme = getComputedStyle(element).colorScheme;
  const isDark = /dark/.test(scheme) && (!/light/.test(scheme) || matchMedia(DARK).matches);
  return isDark ? "dark" : "light";
}

/** Follows the theme around an element, and redraws the element when it changes. */
export class SurroundingTheme implements ReactiveController {
  value: Theme = "light";
  readonly #dark = matchMedia(DARK);

  constructor(private readonly host: LitElement) {
    host.addController(this);
  }

  readonly read = () => {
    const before = this.value;
    this.value = themeAround(this.host);
    if (this.value !== before) this.host.requestUpdate();
  };

  hostConnected(): void {
    this.#dark.addEventListener("change", this.read);
    this.read();
  }

  hostDisconnected(): void {
    this.#dark.removeEventListener("change", this.read);
  }
}

const KEY = "splitbrain.theme";

/** Returns the theme choice with this name; "system" for a missing or unknown name. */
export const themeOf = (name: string | null): ThemeChoice => THEMES.find((theme) => theme === name) ?? "system";

/** Returns the theme that the visitor chose earlier in this browser; null if none is stored. */
export const storedTheme = (): ThemeChoice | null => THEMES.find((theme) => theme === stored(KEY)) ?? null;
export const storeTheme = (theme: ThemeChoice): void => store(KEY, theme);
