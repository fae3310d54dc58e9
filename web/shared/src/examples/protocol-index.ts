// The example protocols without their code.

import index from "../../../../core/example-protocols/index.json";

export const PROTOCOL_NAMES: readonly string[] = index.map(({ name }) => name);

/** Returns the number of nodes on which the page runs an example. */
export const nodesOfExample = (name: string): number | undefined => index.find((one) => one.name === name)?.nodes;
