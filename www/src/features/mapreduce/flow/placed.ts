// Places an element by its style object, because the content security policy forbids style attributes.

import { noChange } from "lit";
import { Directive, directive, type ElementPart } from "lit/directive.js";

type Pixels = Readonly<Partial<Record<"x" | "y" | "width" | "height", number>>>;

const PROPERTIES = { x: "left", y: "top", width: "width", height: "height" } as const;

class Placed extends Directive {
  #last: Pixels = {};

  render(_: Pixels) {
    return noChange;
  }

  override update({ element }: ElementPart, [box]: [Pixels]) {
    for (const name of ["x", "y", "width", "height"] as const)
      if (box[name] !== this.#last[name])
        (element as HTMLElement).style[PROPERTIES[name]] = box[name] === undefined ? "" : `${box[name]}px`;
    this.#last = box;
    return noChange;
  }
}

/** Use it inside a tag: `<div ${placed(box)}>`. */
export const placed = directive(Placed);
