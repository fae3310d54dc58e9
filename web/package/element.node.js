// In Node there is no page. A site that renders its pages there can import the element all the same.

export class SplitBrain {}
export const steer = () => {};
export const connect = () => {
  throw new Error("A frame can be connected only in a browser.");
};
