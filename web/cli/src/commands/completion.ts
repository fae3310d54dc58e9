// `splitbrain completion`: prints a shell's script for completions. The script holds all words, so a Tab does not start
// Node.

import type { Arguments } from "../arguments.js";
import { type Outcome, UsageError } from "../command.js";
import { COMMAND_NAMES, declarationOf, SHELLS } from "./table.js";

/** What a shell offers at one place of the command line. */
interface Completions {
  readonly words: readonly string[];
  readonly paths: boolean;
}

const COMMANDS = COMMAND_NAMES.map((name) => {
  const { examples, options, choices, choicesAfter = {} } = declarationOf(name);
  const declared = Object.entries({ ...options, help: { about: "print the help" } }).map(([long, option]) => {
    const { about, value, choices = [] } = option as (typeof options)[string];
    const completions = value === undefined ? null : { words: choices, paths: value === "file" || value === "folder" };
    return { long, about, completions };
  });
  const operands: Completions = { words: choices ?? [], paths: choices === undefined };
  return { name, about: examples[0]?.[1] ?? "", options: declared, operands, after: Object.entries(choicesAfter) };
});

/**
 * The completions by a pattern for “command, previous word, current word”, with blanks between them. The first pattern
 * that matches counts. On the first word, the command is empty.
 */
const RULES: readonly (readonly [pattern: string, completions: Completions])[] = [
  [" * -*", { words: ["--help", "--version"], paths: false }],
  [" *", { words: [...COMMAND_NAMES, "help"], paths: false }],
  ["help *", { words: COMMAND_NAMES, paths: false }],
  ...COMMANDS.flatMap(({ name, options, operands, after }) => [
    ...options.flatMap(({ long, completions }) => (completions ? [[`${name} --${long} *`, completions] as const] : [])),
    [`${name} * -*`, { words: options.map(({ long }) => `--${long}`), paths: false }] as const,
    ...after.map(([word, words]) => [`${name} ${word} *`, { words, paths: true }] as const),
    [`${name} *`, operands] as const,
  ]),
];

const SCRIPTS: Record<(typeof SHELLS)[number], () => string[]> = {
  bash: () => [
    "_splitbrain() {",
    '  local command="" words="" paths=""',
    // biome-ignore lint/suspicious/noTemplateCurlyInString: it is the shell's syntax
    '  [ "$COMP_CWORD" -gt 1 ] && command=${COMP_WORDS[1]}',
    '  case "$command $3 $2" in',
    ...cases(({ words, paths }) => `words="${words.join(" ")}"${paths ? " paths=1" : ""}`),
    "  esac",
    '  COMPREPLY=($(compgen -W "$words" -- "$2"))',
    // Bash 3 has no `compopt`, and offers paths wherever no word fits.
    '  [ -n "$paths" ] || compopt +o default 2>/dev/null',
    "  return 0",
    "}",
    "complete -o default -F _splitbrain splitbrain",
  ],
  zsh: () => [
    "#compdef splitbrain",
    "_splitbrain() {",
    '  local command=""',
    "  (( CURRENT > 2 )) && command=$words[2]",
    '  case "$command $words[CURRENT-1] $words[CURRENT]" in',
    ...cases(({ words, paths }) => `compadd -- ${words.join(" ")}${paths ? "; _files" : ""}`),
    "  esac",
    "}",
    'if [ "$funcstack[1]" = _splitbrain ]; then _splitbrain "$@"; else compdef _splitbrain splitbrain; fi',
  ],
  fish: () => [
    "complete -c splitbrain -f",
    "complete -c splitbrain -n __fish_use_subcommand -l version",
    ...COMMANDS.flatMap(({ name, about, options, operands, after }) => {
      const within = `complete -c splitbrain -n 'test (commandline -opc)[2] = ${name} 2>/dev/null'`;
      const completing = ({ words, paths }: Completions) => `${paths ? "-F" : "-f"} -a ${inFish(words.join(" "))}`;
      return [
        `complete -c splitbrain -n __fish_use_subcommand -a ${name} -d ${inFish(about)}`,
        `${within} ${completing(operands)}`,
        ...after.map(
          ([word, words]) => `${within} -n 'test (commandline -opc)[-1] = ${word}' -a ${inFish(words.join(" "))}`,
        ),
        ...options.map(
          ({ long, about, completions }) =>
            `${within} -l ${long} -d ${inFish(about)}${completions ? ` -r ${completing(completions)}` : ""}`,
        ),
      ];
    }),
  ],
  // PowerShell offers paths wherever no word fits.
  powershell: () => [
    "Register-ArgumentCompleter -Native -CommandName splitbrain -ScriptBlock {",
    "  param($current, $line, $cursor)",
    "  $before = @($line.CommandElements | Where-Object { $_.Extent.EndOffset -lt $cursor })",
    '  $words = switch -Wildcard ("$($before[1]) $($before[-1]) $current") {',
    ...RULES.map(([pattern, { words }]) => `    '${pattern}' { @(${words.map((word) => `'${word}'`)}); break }`),
    "  }",
    "  $words | Where-Object { $_.StartsWith($current) }",
    "}",
  ],
};

export function run({ operands }: Arguments<"completion">): Outcome {
  const shell = SHELLS.find((known) => known === operands[0]);
  if (shell === undefined || operands.length > 1) throw new UsageError(`Name one shell: ${SHELLS.join(", ")}.`);
  return { lines: SCRIPTS[shell](), exitCode: 0 };
}

/** Returns the rules as the branches of a `case` in bash or zsh. */
const cases = (action: (completions: Completions) => string): string[] =>
  RULES.map(([pattern, completions]) => `    ${pattern.replaceAll(" ", "\\ ")}) ${action(completions)} ;;`);

const inFish = (text: string): string => `'${text.replaceAll(/['\\]/g, "\\$&")}'`;
