// Parses the command line and formats the help, with Commander, from commands/table.ts.

import { sentence } from "@splitbrain/shared/format.js";
import { SETTING_OPTIONS } from "@splitbrain/shared/jobs/module/settings.js";
import { Command, CommanderError, Help, Option } from "commander";
import { UsageError } from "./command.js";
import { COMMAND_NAMES, type COMMANDS, type CommandName, type Declaration, declarationOf } from "./commands/table.js";
import { expandPattern } from "./io/globs.js";

type Options<Name extends CommandName> = (typeof COMMANDS)[Name]["options"];
type Value<Declared> = Declared extends { repeats: true }
  ? string[] | undefined
  : Declared extends { default: string }
    ? string
    : Declared extends { value: string }
      ? string | undefined
      : boolean;

export interface Arguments<Name extends CommandName> {
  readonly values: { readonly [Key in keyof Options<Name>]: Value<Options<Name>[Key]> };
  /** The names of the options that the user typed. */
  readonly given: readonly string[];
  /** The other words, with file patterns expanded. */
  readonly operands: readonly string[];
}

const MAX_COLUMNS = 100;

/** Parses the words after a command's name. Throws `UsageError` for an unknown option or a missing value. */
export function parseArguments<Name extends CommandName>(name: Name, words: readonly string[]): Arguments<Name> {
  const command = commandOf(name);
  refuseOptionAsValue(command, words);
  const { options } = declarationOf(name);
  const help = `“splitbrain ${name} --help” lists the options.`;
  const advice = options.param ? `${help} For an option of your program, write --param name=value.` : help;
  parse(command, options.jobconf ? respelled(words, options) : words, advice);
  const values: Record<string, unknown> = {};
  const given: string[] = [];
  for (const option of command.options) {
    const key = option.attributeName();
    const isTyped = command.getOptionValueSource(key) === "cli";
    if (isTyped) given.push(option.name());
    values[option.name()] = option.required ? command.getOptionValue(key) : isTyped;
  }
  return {
    values: values as Arguments<Name>["values"],
    given,
    operands: command.args.flatMap(expandPattern),
  };
}

/** Throws `UsageError` for a first word that is no command, with the nearest command as a suggestion. */
export function refuseCommand(word: string): never {
  const advice = "“splitbrain --help” lists the commands.";
  const meant = COMMAND_NAMES.find((name) => declarationOf(name).suggestedFor?.includes(word));
  if (meant) throw new UsageError(`Unknown command '${word}'. Did you mean ${meant}? ${advice}`);

  const program = quiet(new Command("splitbrain")).option("--version");
  for (const name of COMMAND_NAMES) program.addCommand(commandOf(name));
  // Commander would take `--` for the end of the options, and then print its own help.
  if (word !== "--") parse(program, [word], advice);
  throw new UsageError(`Unknown command '${word}'. ${advice}`);
}

/** Returns the lines of a command's help. */
export function helpOf(name: CommandName): string[] {
  const helpWidth = Math.min(process.stdout.columns || MAX_COLUMNS, MAX_COLUMNS);
  const command = commandOf(name).configureHelp({ helpWidth });
  const { notes, manuals } = declarationOf(name);
  const text = `${command.helpInformation()}\n${new Help().boxWrap(notes, helpWidth)}`;
  return [...text.split("\n"), "", ...manuals.map(manualLine)];
}

/** Returns the lines of the help that lists the commands. */
export function overview(): string[] {
  const row = (words: string, about: string) => `  splitbrain ${words.padEnd(18)} ${about}`;
  const rowsOf = (name: CommandName) =>
    declarationOf(name).examples.map(([operands, about]) => row(`${name} ${operands}`, about));
  const addons = COMMAND_NAMES.filter((name) => declarationOf(name).isAddon);
  return [
    "Splitbrain: a laboratory for MapReduce, Raft and a key/value service",
    "",
    ...COMMAND_NAMES.filter((name) => !addons.includes(name)).flatMap(rowsOf),
    "",
    "Add-ons, for your own Go labs, histories, server logs and protocols:",
    ...addons.flatMap(rowsOf),
    "",
    "Help:",
    row("<command> --help", "the options of a command"),
    row("--version", "the version of Splitbrain"),
    "",
    "To read a file from the standard input, write - as its name.",
    "The npm package is a library too: see its README.",
    "",
    manualLine("command"),
  ];
}

/** Returns the line with the address of a manual in the installed package. It is never wrapped, so it stays a link. */
function manualLine(name: string): string {
  const path = `../page/docs/${name}.html`;
  return `Manual: ${new URL(path, import.meta.url)}`;
}

function commandOf(name: CommandName): Command {
  const { usage, description, options } = declarationOf(name);
  const command = quiet(new Command(name))
    .usage(usage)
    .description(description)
    .helpOption("-h, --help", "print this help")
    .allowExcessArguments();
  command.parent = new Command("splitbrain");
  for (const [long, { value, about, group, short, repeats, default: defaultValue }] of Object.entries(options)) {
    const flag = value ? `--${long} <${value}>` : `--${long}`;
    const option = new Option(short ? `-${short}, ${flag}` : flag, about);
    if (repeats) option.argParser((one, earlier: string[] = []) => [...earlier, one]);
    if (defaultValue !== undefined) option.default(defaultValue, defaultValue);
    command.addOption(group ? option.helpGroup(group) : option);
  }
  return command;
}

/** Turns Hadoop's options, such as `-numReduceTasks 2`, into `--jobconf`. Commander takes no long name after one dash. */
function respelled(words: readonly string[], options: Declaration["options"]): string[] {
  const result = [...words];
  for (let i = 0; i + 1 < words.length && words[i] !== "--"; i++) {
    const word = words[i] ?? "";
    const start = SETTING_OPTIONS.get(word);
    if (start !== undefined) result.splice(i, 2, "--jobconf", start + words[i + 1]);
    const takesValue = start !== undefined || (word.startsWith("--") && options[word.slice(2)]?.value);
    if (takesValue) i++;
  }
  return result;
}

/** Makes Commander throw its errors, instead of printing them and ending the process. */
const quiet = (command: Command): Command => command.exitOverride().configureOutput({ outputError: () => {} });

function parse(command: Command, words: readonly string[], advice: string): void {
  try {
    command.parse(words, { from: "user" });
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    // Commander puts its suggestion on a second line, in parentheses.
    const message = error.message.replace(/^error: /, "").replace(/\n\((.*)\)$/, ". $1");
    throw new UsageError(`${sentence(message)} ${advice}`);
  }
}

/** Refuses `--out --json`, which Commander would read as a folder with the name `--json`. */
function refuseOptionAsValue({ options }: Command, words: readonly string[]): void {
  for (const [i, word] of words.entries()) {
    if (word === "--") return;
    const next = words[i + 1];
    if (next?.startsWith("--") && options.some(({ long, required }) => required && long === word))
      throw new UsageError(`${word} needs a value. If that is “${next}”, write ${word}=${next}.`);
  }
}
