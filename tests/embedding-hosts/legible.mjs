// Checks that a reader can read a figure.

import assert from "node:assert/strict";
import { eventually } from "./support.mjs";

const MIN_TEXT_PX = 10;

/** Asserts that a figure shows `text`, has the theme, fits the window, and has not shrunk its picture. */
export async function assertLegible(figure, text, theme) {
  await figure.scrollIntoViewIfNeeded();
  await figure.locator(":scope[ready] figcaption").getByText(text).waitFor();
  await eventually(async () => {
    const { textSizes, ...look } = await figure.evaluate(measure);
    assert.deepEqual(look, { theme, fitsWindow: true, hasWantedHeight: true }, `${text}: ${JSON.stringify(look)}`);
    assert.ok(textSizes.length > 0, `${text}: the picture is empty`);
    assert.ok(Math.min(...textSizes) >= MIN_TEXT_PX, `${text}: it has text of ${Math.min(...textSizes)} px`);
  });
  assert.deepEqual(await figure.locator(".notice").allInnerTexts(), []);
}

/** Runs in the browser. */
function measure(figure) {
  const descendants = (parent) =>
    [...(parent.shadowRoot ?? parent).children].flatMap((child) => [child, ...descendants(child)]);
  const hasText = (element) => [...element.childNodes].some((node) => node instanceof Text && node.data.trim());
  const sizeOnScreen = (element) => {
    const matrix = element.getScreenCTM?.();
    const scale = matrix ? Math.hypot(matrix.a, matrix.b) : element.currentCSSZoom;
    return scale * Number.parseFloat(getComputedStyle(element).fontSize);
  };

  const picture = figure.shadowRoot.querySelector(".picture");
  const texts = descendants(picture).filter((element) => hasText(element) && element.checkVisibility());
  const [red] = getComputedStyle(picture.closest(".stage")).backgroundColor.match(/\d+/);
  const { left, right } = figure.getBoundingClientRect();
  return {
    theme: Number(red) < 128 ? "dark" : "light",
    fitsWindow: left >= 0 && right <= innerWidth && document.documentElement.scrollWidth <= innerWidth,
    hasWantedHeight: picture.clientHeight + 1 >= Number.parseFloat(figure.style.getPropertyValue("--wanted")),
    textSizes: texts.map(sizeOnScreen),
  };
}
