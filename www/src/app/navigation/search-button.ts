// The button in the navigation that opens the command palette. It looks like a search field, and on a narrow page like
// an icon.

import { html, nothing } from "lit";

const IS_APPLE = /Mac|iPhone|iPad/.test(navigator.userAgent);

export const SEARCH_ICON = html`<svg viewBox="-1 -1 18 18" width="18" aria-hidden="true">
  <path d="M11 11l4 4M12.5 7a5.5 5.5 0 1 1-11 0 5.5 5.5 0 0 1 11 0z" fill="none" stroke="currentColor" stroke-width="1.6" />
</svg>`;

export const isPaletteKey = ({ key, ctrlKey, metaKey, shiftKey, altKey }: KeyboardEvent): boolean =>
  (ctrlKey || metaKey) && !shiftKey && !altKey && key.toLowerCase() === "k";

const KEY = IS_APPLE ? "⌘ K" : "Ctrl K";

export const searchButton = (style: "search" | "icon more", open: () => void) =>
  html`<button class=${style} aria-label=${style === "search" ? nothing : "Search or run a command"} aria-haspopup="dialog" aria-keyshortcuts="Control+K Meta+K"
    title="Find any place, lesson, fault or rule (${KEY})" @click=${open}
    >${style === "search" ? html`<span>Search or run a command</span><kbd aria-hidden="true">${KEY}</kbd>` : SEARCH_ICON}</button>`;
