// The theme that a visitor has chosen, which this browser keeps, or else that of the page.

import { store, stored } from "../dom/storage.js";
import type { Theme } from "../style/palette.js";

const THEMES = ["system", "light", "dark"] as const;
export type ThemeChoice = (typeof THEMES)[number];

export const DARK = "(prefers-color-scheme: dark)";

/** The theme that the page around gives an element: its colour scheme, and the system's if it has both. */
export function themeAround(element: Element): Theme {
  const scheme = getComputedStyle(element).colorScheme;
  const isDark = /dark/.test(scheme) && (!/light/.test(scheme) || matchMedia(DARK).matches);
  return isDark ? "dark" : "light";
}

const KEY = "splitbrain.theme";

export const themeOf = (name: string | null): ThemeChoice => THEMES.find((theme) => theme === name) ?? "system";

export const storedTheme = (): ThemeChoice | null => THEMES.find((theme) => theme === stored(KEY)) ?? null;
export const storeTheme = (theme: ThemeChoice): void => store(KEY, theme);

/** The choice that follows in the button's order. */
export const themeAfter = (theme: ThemeChoice): ThemeChoice =>
  THEMES[(THEMES.indexOf(theme) + 1) % THEMES.length] ?? "system";
