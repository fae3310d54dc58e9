// <split-brain> as an anywidget module, in one file.

/**
 * The widget's model in the notebook. Its traits are the element's attributes, such as `story` and `figure`, and `height`. `from` can be named `from_`.
 * Custom messages are commands.
 */
export interface Model {
  get(name: string): unknown;
  on?(event: string, listener: (value: unknown) => void): void;
}

export interface AnyWidget {
  initialize(context: { model: Model }): void;
  render(context: { model: Model; el: HTMLElement }): () => void;
}

declare const widget: AnyWidget;
export default widget;
