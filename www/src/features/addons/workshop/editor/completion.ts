// What the editor offers while a protocol is typed, and what it says about the name under the pointer.

import {
  autocompletion,
  type Completion,
  type CompletionContext,
  type CompletionResult,
} from "@codemirror/autocomplete";
import { localCompletionSource } from "@codemirror/lang-javascript";
import { syntaxTree } from "@codemirror/language";
import type { EditorState, Extension } from "@codemirror/state";
import { type EditorView, hoverTooltip, type Tooltip } from "@codemirror/view";
import { html, render, type TemplateResult } from "lit";
import { withCode } from "../../../../ui/dom/inline-code.js";
import { type Api, type Builtin, expectsNode, namesAfter, optionsAt } from "./api.js";

/** What the editor knows besides the text. */
export interface EditorContext {
  readonly api: Api;
  readonly nodes: readonly string[];
  /** The names of a node's fields, such as `acceptor.promised`. */
  readonly fields: readonly string[];
  /** Says where a field is kept, and what it holds at each node. */
  aboutField(name: string): string;
}

const WORD = /^\w*$/;

/**
 * Returns the completion and the explanations of the editor. `known` is asked each time, because the program changes.
 */
export const completionAndHover = (known: () => EditorContext): Extension => [
  autocompletion({ override: [(context) => complete(known(), context), localCompletionSource], icons: false }),
  hoverTooltip((view, at) => explain(known(), view, at)),
];

/**
 * Returns the suggestions at the caret: inside quotes the program's node, message, timer or request names, after a dot
 * the fields, else the built-ins. Returns null where nothing is to be suggested, as in a comment.
 */
function complete(
  { api, nodes, fields, aboutField }: EditorContext,
  context: CompletionContext,
): CompletionResult | null {
  const { state, pos } = context;
  const before = state.sliceDoc(state.doc.lineAt(pos).from, pos);
  const names = expectsNode(before) ? nodes : namesAfter(before, state.doc.toString());
  if (names.length > 0)
    return { from: context.matchBefore(/[\w-]*/)?.from ?? pos, options: names.map((label) => ({ label })) };
  if (/Comment|String/.test(syntaxTree(state).resolveInner(pos, -1).name)) return null;
  // For `state.va`, `owner` is "state" and `prefix` is "va". Without a dot, `owner` is undefined.
  const [, owner, prefix = ""] = /(?:(\w*)(?<!\.)\.)?(\w*)$/.exec(before) ?? [];
  const from = pos - prefix.length;
  const keys = /(^|[{,])\s*\w*$/.test(before) ? optionsAt(api, objectPath(state, pos)) : [];
  if (keys.length > 0 && (prefix || context.explicit))
    return { from, options: keys.map(builtinCompletion), validFor: WORD };
  if (owner === undefined)
    return prefix || context.explicit
      ? { from, options: api.groups.flat().map(builtinCompletion), validFor: WORD }
      : null;
  const ownerFields = fields.filter((field) => field.startsWith(`${owner}.`));
  const options = ownerFields.map((field) => ({ label: field.slice(owner.length + 1), info: aboutField(field) }));
  // A line that reads `asked` most likely goes on with a field of a request.
  const isRequestField = ownerFields.length === 0 && owner !== "asked" && /\basked\b/.test(before);
  return { from, options: isRequestField ? api.asked.map(builtinCompletion) : options, validFor: WORD };
}

/**
 * Returns `["assume", "clocks"]` inside `assume({ clocks: { … } })`, and `[""]` outside an object that is an argument.
 */
function objectPath(state: EditorState, at: number): string[] {
  const keys: string[] = [];
  const textOf = (node?: { from: number; to: number } | null) => (node ? state.sliceDoc(node.from, node.to) : "");
  for (
    let node = syntaxTree(state).resolveInner(at, -1);
    node.parent && !/Function|ArgList/.test(node.name);
    node = node.parent
  ) {
    if (!/^Object(Expression|Pattern)$/.test(node.name)) continue;
    // An object without its closing brace is parsed as the pattern of an assignment.
    const owner = node.parent.name === "AssignmentExpression" ? node.parent.parent : node.parent;
    if (owner?.name === "ArgList") return [textOf(owner.prevSibling), ...keys];
    keys.unshift(textOf(owner?.firstChild));
  }
  return [""];
}

const builtinCompletion = ({ name, usage, about }: Builtin): Completion => ({
  label: name,
  detail: usage.slice(name.length),
  info: () => renderPopup(html`${withCode(about)}`),
});

/** Returns the tooltip for the field or built-in at the character offset `at`; null for any other text. */
function explain({ api, fields, aboutField }: EditorContext, { state }: EditorView, at: number): Tooltip | null {
  const range = state.wordAt(at);
  if (!range) return null;
  const { from, to } = range;
  const name = state.sliceDoc(from, to);
  const tooltip = (usage: string, about: unknown) => ({
    pos: from,
    end: to,
    above: true,
    create: () => ({ dom: renderPopup(html`<b>${usage}</b><br />${about}`) }),
  });
  const field = `${/\w+\.$/.exec(state.sliceDoc(state.doc.lineAt(from).from, from))?.[0]}${name}`;
  if (fields.includes(field)) return tooltip(field, aboutField(field));
  const isVariable = syntaxTree(state).resolveInner(from, 1).name === "VariableName";
  const builtin = isVariable ? api.groups.flat().find((one) => one.name === name) : undefined;
  return builtin ? tooltip(builtin.usage, withCode(builtin.about)) : null;
}

/** Renders an explanation into a new element, because CodeMirror's pop-ups take DOM nodes and no templates. */
function renderPopup(content: TemplateResult): HTMLElement {
  const dom = document.createElement("div");
  dom.className = "about";
  render(content, dom);
  return dom;
}
