// Finds the controls that the user cannot use: those under another element, and those that no scrolling brings into
// the window.

import type { Page } from "playwright-core";

export function unreachableControls(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const CONTROLS = "button, a[href], input, select, textarea, summary";
    /** A higher control, such as a text field, may be seen in parts of this many pixels. */
    const MIN_HEIGHT = 44;
    /** The points that are tested lie this many pixels inside a control. */
    const INSET = 3;

    const elementsIn = (root: ParentNode): Element[] =>
      [...root.querySelectorAll("*")].flatMap((one) => [one, ...(one.shadowRoot ? elementsIn(one.shadowRoot) : [])]);
    const pathOf = (element: Element): Element[] => {
      const parent = element.assignedSlot ?? element.parentElement ?? (element.getRootNode() as ShadowRoot).host;
      return parent ? [element, ...pathOf(parent)] : [element];
    };
    const isWithin = (element: Element, selector: string) => pathOf(element).some((one) => one.matches(selector));
    const nameOf = (element: Element) =>
      (element.getAttribute("aria-label") ?? element.textContent ?? "").replace(/\s+/g, " ").trim().slice(0, 40);
    const boxOf = (element: Element) => element.getClientRects()[0] ?? new DOMRect();

    /** Returns the elements that cut a control off at their edges. Those around a fixed element, such as a popover, do not. */
    function panesOf(control: Element): Element[] {
      const path = pathOf(control);
      const fixed = path.findIndex((one) => getComputedStyle(one).position === "fixed");
      const around = path.slice(1, fixed < 0 ? undefined : fixed + 1);
      return around.filter((one) => getComputedStyle(one).overflow !== "visible");
    }

    /** Some controls serve only the keyboard and screen readers. */
    const takesPointer = (control: Element) =>
      control.checkVisibility({ visibilityProperty: true }) &&
      getComputedStyle(control).pointerEvents !== "none" &&
      !pathOf(control).some((one) => getComputedStyle(one).clipPath.startsWith("inset(50%"));

    /** Returns the part of a control that lies within the window and all of its panes. */
    function shownPart(control: Element): DOMRect {
      const boxes = [new DOMRect(0, 0, innerWidth, innerHeight), boxOf(control), ...panesOf(control).map(boxOf)];
      const left = Math.max(...boxes.map((box) => box.left));
      const top = Math.max(...boxes.map((box) => box.top));
      const right = Math.min(...boxes.map((box) => box.right));
      const bottom = Math.min(...boxes.map((box) => box.bottom));
      return new DOMRect(left, top, Math.max(0, right - left), Math.max(0, bottom - top));
    }

    function topmostAt(x: number, y: number, root: Document | ShadowRoot = document): Element | null {
      const hit = root.elementFromPoint(x, y);
      return hit?.shadowRoot && hit.getRootNode() === root ? topmostAt(x, y, hit.shadowRoot) : hit;
    }

    function covers(hit: Element, control: Element): boolean {
      if (pathOf(hit).includes(control) || pathOf(control).includes(hit)) return false;
      // The details of a file and the menu of a server are meant to lie over the picture, but over nothing else.
      return !(
        isWithin(hit, "sb-job-details, :popover-open") &&
        isWithin(control, ".picture") &&
        !isWithin(control, "sb-job-details")
      );
    }

    function coverOf(control: Element): Element | undefined {
      const { left, top, bottom, width, height } = shownPart(control);
      if (Math.min(width, height) < 2 * INSET) return undefined;
      const hits = [top + INSET, top + height / 2, bottom - INSET].flatMap((y) => topmostAt(left + width / 2, y) ?? []);
      return hits.find((hit) => covers(hit, control));
    }

    /** Unlike `scrollIntoView`, this moves only the panes that a user can scroll. Returns a function that undoes it. */
    function scrollTo(control: Element): () => void {
      const before = panesOf(control).map((pane) => ({ pane, left: pane.scrollLeft, top: pane.scrollTop }));
      for (const { pane } of before) {
        const { overflowX, overflowY } = getComputedStyle(pane);
        const box = boxOf(control);
        const room = boxOf(pane);
        const left = /auto|scroll/.test(overflowX) ? (box.left + box.right - room.left - room.right) / 2 : 0;
        const top = /auto|scroll/.test(overflowY) ? (box.top + box.bottom - room.top - room.bottom) / 2 : 0;
        pane.scrollBy({ left, top, behavior: "instant" });
      }
      return () => {
        for (const { pane, left, top } of before) pane.scrollTo({ left, top, behavior: "instant" });
      };
    }

    function faultOf(control: Element): string[] {
      const coverBefore = coverOf(control);
      const scrollBack = scrollTo(control);
      const cover = coverBefore ?? coverOf(control);
      const shown = shownPart(control);
      scrollBack();

      if (cover) return [`“${nameOf(control)}” is under ${cover.localName} “${nameOf(cover)}”`];
      const { width, height } = boxOf(control);
      const isCut = shown.width < width - INSET || shown.height < Math.min(height, MIN_HEIGHT) - INSET;
      return isCut ? [`“${nameOf(control)}” is cut off, or outside the window`] : [];
    }

    const controls = elementsIn(document).filter((one) => one.matches(CONTROLS) && takesPointer(one));
    return controls.flatMap(faultOf);
  });
}
