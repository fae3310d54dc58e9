declare module "virtual:files" {
  export type Name =
    | "worker"
    | "splitbrain"
    | "labs"
    | "script"
    | "python"
    | "stdlib"
    | "stories"
    | "rules"
    | "example-protocols"
    | "moby-dick"
    | "addresses"
    | "logs-etcd"
    | "logs-student"
    | "shim"
    | "shim-mr"
    | "shim-kvraft"
    | "shim-kvsrv"
    | "manuals"
    | "single-file"
    | "example";
  /** Returns the address of a file that is fetched when it is first needed, if this page has it. */
  export function address(name: Name): Promise<string | undefined>;
  /** True if this site lacks the file `example`, because the computer that built it had no Go. */
  export const isBuiltWithoutGo: boolean;
}

declare module "virtual:stories" {
  /** Downloads one of our stories, by its name. */
  const stories: ReadonlyMap<string, () => Promise<{ default: import("./stories.js").ListedStory }>>;
  export default stories;
}
