// Measures the texts that an element shows, also within its shadow roots.

import type { Locator } from "playwright-core";

export interface ShownText {
  readonly text: string;
  /** The font size, in pixels of the screen. */
  readonly size: number;
  /** Whether it belongs to the subject of a stop. */
  readonly isSubject: boolean;
  /** Whether an ellipsis shortens it, or it is outside of the picture's room. */
  readonly isCut: boolean;
}

export const textsIn = (screen: Locator): Promise<ShownText[]> =>
  screen.evaluate((element) => {
    const SUBJECT =
      ".featured, .slot.highlight, .named-message, .message-name, .explanation, .card[role=region], figure";
    const room = element.shadowRoot?.querySelector(".middle")?.getBoundingClientRect() as DOMRect;
    const contains = (outer: DOMRect, { left, right, top, bottom }: DOMRect) =>
      left >= outer.left - 1 && right <= outer.right + 1 && top >= outer.top - 1 && bottom <= outer.bottom + 1;

    const found: ShownText[] = [];
    const visit = (root: ParentNode, isInSubject: boolean) => {
      const frame = root.querySelector(".spotlight")?.getBoundingClientRect();
      for (const one of root.querySelectorAll("*")) {
        const box = one.getBoundingClientRect();
        const isFramed = frame !== undefined && one.closest(".box") !== null && contains(frame, box);
        const isSubject = isInSubject || isFramed || one.closest(SUBJECT) !== null;
        if (one.shadowRoot) visit(one.shadowRoot, isSubject);

        const own = [...one.childNodes].filter((node) => node.nodeType === Node.TEXT_NODE);
        const text = own.map((node) => node.textContent?.trim()).join("");
        if (!text || one.matches("style, title, .hidden-text") || box.width === 0) continue;
        if (!one.checkVisibility({ visibilityProperty: true })) continue;
        const style = getComputedStyle(one);
        const zoom = one instanceof SVGGraphicsElement ? (one.getScreenCTM()?.a ?? 1) : one.currentCSSZoom;
        const isShortened = style.textOverflow === "ellipsis" && one.scrollWidth > one.clientWidth;
        found.push({
          text,
          size: Number.parseFloat(style.fontSize) * zoom,
          isSubject,
          isCut: isShortened || !contains(room, box),
        });
      }
    };
    visit(element, false);
    if (element.shadowRoot) visit(element.shadowRoot, false);
    return found;
  });
