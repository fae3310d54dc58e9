"""A job's command line: the job's own options, those of mrjob, and the parameters that stand for them."""

import argparse
from typing import Any, NoReturn

from _splitbrain import command, refuse, report

from mrjob._settings import given_settings

# The options of mrjob that can be given, by their name in `options`, each with its action and its flags.
STANDARD = {
    "jobconf": ("append", ["-D", "--jobconf"]),
    "runner": ("store", ["-r", "--runner"]),
    "quiet": ("store_true", ["-q", "--quiet"]),
    "verbose": ("store_true", ["-v", "--verbose"]),
}
# The options of mrjob's runners that a job can read, but that cannot be given.
UNSET = {
    "cat_output": ["--cat-output"],
    "cleanup": ["--cleanup"],
    "cmdenv": ["--cmdenv"],
    "conf_paths": ["-c", "--conf-path"],
    "hadoop_version": ["--hadoop-version"],
    "label": ["--label"],
    "local_tmp_dir": ["--local-tmp-dir"],
    "num_cores": ["--num-cores"],
    "output_dir": ["-o", "--output-dir"],
    "owner": ["--owner"],
    "region": ["--region"],
    "step_output_dir": ["--step-output-dir"],
    "upload_archives": ["--archives"],
    "upload_dirs": ["--dirs"],
    "upload_files": ["--files"],
    "zone": ["--zone"],
}
FLAGS = UNSET | {dest: flags for dest, (_, flags) in STANDARD.items()}


class NoColors:
    def __getattr__(self, name: str) -> str:
        return ""


class PlainFormatter(argparse.HelpFormatter):
    """Formats help without the terminal's width and colours, for which argparse would import twenty more modules."""

    def __init__(self, prog: str) -> None:
        super().__init__(prog, width=78)

    def _set_color(self, color: bool) -> None:
        self._theme = NoColors()
        self._decolor = str


class Parser(argparse.ArgumentParser):
    def __init__(self) -> None:
        super().__init__(add_help=False, color=False, formatter_class=PlainFormatter)
        # The `dest` of each option that mrjob passes on to tasks, and of each that names a side file.
        self.passed: set[str] = set()
        self.files: list[str] = []
        # The job's own options, and the parameters that are none of them.
        self.own: list[argparse.Action] = []
        self.variables: list[str] = []
        # The words that are no option. They are refused only in run(), so that make_runner() is named as the cause.
        self.unknown: list[str] = []

    def error(self, message: str) -> NoReturn:
        refuse(f"the job's parameters are wrong: {message}")

    def pass_through(self, name: str) -> None:
        own_flags = {action.dest: action.option_strings for action in self._actions}
        for dest, flags in (FLAGS | own_flags).items():
            if name == dest or name in flags:
                self.passed.add(dest)
                return
        refuse(f"the option {name} of pass_arg_through is unknown or not supported")

    def add_standard_options(self) -> None:
        """Adds mrjob's options after the job's own, which win a conflict."""
        self.own = list(self._actions)
        for dest, (action, flags) in STANDARD.items():
            free = [flag for flag in flags if flag not in self._option_string_actions]
            if free and not self.is_own(dest):
                self.add_argument(*free, dest=dest, action=action, default=None)

    def is_own(self, dest: str) -> bool:
        return any(action.dest == dest for action in self.own)

    def words_of_params(self) -> list[str]:
        """Translates the parameters into arguments. Every parameter is also an environment variable."""
        settings = [setting["name"] for setting in command.get("settings", [])]
        words = []
        for name, last in command["params"].items():
            values = command.get("repeatedParams", {}).get(name, [last])
            is_passed_through = name in STANDARD and name in self.passed
            if flag := self.own_flag(name):
                words += self.words_of(flag, values)
            elif name in settings:
                continue
            elif is_quoted(name) and not is_passed_through:
                self.variables.append(name)
            else:
                words += self.words_of(f"--{name}", values)
        return words

    def own_flag(self, name: str) -> str | None:
        """Finds one of the job's options by its long name, its short name or its `dest`."""
        for flag in (f"--{name}", f"-{name}"):
            if self._option_string_actions.get(flag) in self.own:
                return flag

        for action in self.own:
            # `--no-header` may have the dest `header`, and must not stand for `header=true`.
            stores_value = action.nargs != 0 or action.const is True
            if action.dest == name and action.option_strings and stores_value:
                return action.option_strings[0]
        return None

    def words_of(self, flag: str, values: list[str]) -> list[str]:
        action = self._option_string_actions.get(flag)
        nargs = action.nargs if action else None
        truths = [value.lower() for value in values]

        if nargs == 0 and set(truths) <= {"true", "false"}:
            if truths[-1] == "true":
                return [flag] * truths.count("true")
            opposite = flag.replace("--", "--no-", 1)
            has_opposite = opposite != flag and self._option_string_actions.get(opposite) is action
            return [opposite] if has_opposite else []

        takes_several = nargs not in (None, "?", 0, 1)
        if takes_several and len(values) > 1:
            return [flag, *values]
        return [f"{flag}={value}" for value in values]

    def options_in(self, words: list[str]) -> argparse.Namespace:
        options, self.unknown = self.parse_known_args(words)
        for dest, value in defaults().items():
            vars(options).setdefault(dest, value)
        options.jobconf = self.assignments(options.jobconf) | given_settings()

        if "role" not in command:
            self.warn_of_differences(words)
        self.withhold_from_task(options)
        return options

    def withhold_from_task(self, options: argparse.Namespace) -> None:
        """Resets mrjob's own options, which mrjob gives to a task only after pass_arg_through."""
        for dest in ("runner", "quiet", "verbose"):
            default = self.get_default(dest)
            if dest in self.passed or self.is_own(dest) or getattr(options, dest) == default:
                continue
            if "role" in command:
                setattr(options, dest, default)
            else:
                report(note=f"mrjob's --{dest} has no effect here. A task can read it after pass_arg_through.")

    def assignments(self, words: list[str] | None) -> dict[str, str]:
        values = {}
        for word in words or []:
            name, equals, value = word.partition("=")
            if not name or not equals:
                self.error(f"“{word}” needs a name and a value, as in k=3")
            values[name] = value
        return values

    def warn_of_differences(self, words: list[str]) -> None:
        """Reports the job's options that work here, but not in mrjob."""
        given = {word.partition("=")[0] for word in words}
        for action in self.own:
            for flag in action.option_strings:
                if any(flag in flags for flags in FLAGS.values()):
                    report(warning=f"mrjob has an option {flag} of its own, and refuses the job's. Rename the option.")
                if flag in given and action.dest not in self.passed:
                    report(warning=f"mrjob's tasks get only the default of {flag}. Declare it with add_passthru_arg.")


def defaults() -> dict[str, Any]:
    """Returns the values of mrjob's options, if they are not given."""
    roles = {f"run_{role}": role == command.get("role") for role in ("mapper", "combiner", "reducer", "spark")}
    return dict.fromkeys(FLAGS) | roles | {"args": [], "step_num": command.get("step", 0)}


def is_quoted(name: str) -> bool:
    code = "".join(script["text"] for script in command["scripts"])
    return f'"{name}"' in code or f"'{name}'" in code


# argparse imports more modules on its first use, and they should be in the snapshot.
Parser().add_standard_options()
