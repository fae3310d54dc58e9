// What a process gets of files, encodings and the standard library. The expected lines are those of CPython on Linux.

import { gzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { call, mapOf } from "./support.js";

// All scripts have the same imports, so that they share one snapshot.
const IMPORTS = "import csv, gzip, io, locale, os, pathlib, select, shutil, sqlite3, sys, tempfile, time, zoneinfo\n";
const run = (text: string, more = {}, lines = ["a"]) => call(IMPORTS + text, mapOf(lines), more);

function printed(text: string, more = {}, lines = ["a"]): string {
  const { ok, failed } = run(text, more, lines);
  expect(failed).toBeUndefined();
  return ok.pairs.map(([key]: string[]) => key).join("\n");
}

describe("files", () => {
  const files = { "d/s.txt": "side" };

  test.each([
    ["os.chdir(os.path.dirname(os.path.abspath(__file__)))\nprint('ok')", "ok"],
    ["os.chdir('d')\nprint(open('s.txt').read(), os.listdir('../d'))", "side ['s.txt']"],
    ["os.makedirs('a/b')\nprint(list(os.walk('a')))", "[('a', ['b'], []), ('a/b', [], [])]"],
    ["with tempfile.TemporaryDirectory() as d: shutil.copytree('d', d + '/e')\nprint(os.path.exists(d))", "False"],
    ["open('a', 'w').write('new')\nos.replace('a', 'd/s.txt')\nprint(open('d/s.txt').read())", "new"],
    ["os.rename('d', 'e')\nprint(os.listdir('e'), os.path.exists('d'))", "['s.txt'] False"],
    ["f = open('d/s.txt', 'r+b')\nf.truncate(1)\nos.truncate(f.name, 2)\nprint(f.read())", "b's\\x00'"],
    ["pathlib.Path('a').touch()\nprint(open(shutil.copy('d/s.txt', 'a')).read())", "side"],
    ["a, b = open('a', 'ab', 0), open('a', 'ab', 0)\na.write(b'1')\nb.write(b'2')\nprint(open('a').read())", "12"],
    ["os.symlink('d', 'e')\nprint(open('e/s.txt').read(), os.readlink('e'))", "side d"],
    ["os.dup2(1, 2)\nprint('moved', file=sys.stderr)", "moved"],
  ])("%j prints %s", (text, expected) => {
    expect(printed(text, { files })).toBe(expected);
  });

  test.each([
    ["open('d/s.txt', 'x')", "FileExistsError"],
    ["os.mkdir('d')", "FileExistsError"],
    ["os.rmdir('d')", "not empty"],
    ["os.chdir('d/s.txt')", "NotADirectoryError"],
    ["os.rename('d', 'd/e')", "Invalid argument"],
    ["os.symlink('a', 'a'); open('a')", "loop"],
    ["os.symlink('/etc/hostname', 'a'); open('a')", "no side file"],
    ["open('a', 'w').truncate(1 << 40)", "wrote too much"],
    ["for _ in range(30): os.mkdir('a' * 200); os.chdir('a' * 200)", "too long"],
    ["for _ in range(30): os.renames('d', 'e/' + 'a' * 200); os.rename('e', 'd')", "too long"],
    ["os.rmdir('/')", "busy"],
  ])("%j fails with %s", (text, message) => {
    expect(run(text, { files }).failed.message).toContain(message);
  });

  test("SQLite writes a file, and reads it as a side file", () => {
    const { ok, details } = run(`with sqlite3.connect("shops.db") as db:
    db.execute("create table shops as select 'pier', 1")
print(open("shops.db", "rb").read().hex())`);
    expect(details.notes.filter((note: string) => note.includes("looks for"))).toEqual([]);

    const binaryFiles = { "shops.db": Buffer.from(ok.pairs[0][0], "hex").toString("base64") };
    const lookup = "print(*sqlite3.connect('shops.db').execute('select * from shops'))";
    expect(printed(lookup, { binaryFiles })).toBe("('pier', 1)");
  });

  test("a compressed side file keeps its bytes", () => {
    const binaryFiles = { "a.gz": gzipSync("Malmö").toString("base64") };
    expect(printed("print(gzip.open('a.gz', 'rt').read())", { binaryFiles })).toBe("Malmö");
  });
});

describe("encodings", () => {
  const sideFile = (codec: string, bytes: string) => ({
    binaryFiles: { "films.txt": btoa(bytes) },
    encodings: { "films.txt": codec, "other input.txt": codec },
  });

  test.each([
    ["cp1252", "Caf\xe9", "open('films.txt', encoding='latin-1').read()", "Café"],
    ["cp1252", "\xe4\xe0", "open('films.txt', 'rb').read().decode('cp1251')", "да"],
    ["cp1252", "\x80\x81\xe9", "open('./films.txt').read()", "€\x81é"],
    ["utf-8", "\xc3\xa9\xe9", "open('films.txt').read()", "éé"],
    ["utf-8-sig", "\xef\xbb\xbfa", "pathlib.Path('films.txt').read_text()", "a"],
    ["utf-16", "\xfe\xff\0\xe9", "os.symlink('films.txt', 'a') or open('a').read()", "é"],
  ])("a side file in %s with %j gives %s its text", (codec, bytes, read, expected) => {
    expect(printed(`print(${read})`, sideFile(codec, bytes))).toBe(expected);
  });

  test("an mrjob class decodes its side file itself", () => {
    const code = `from mrjob.job import MRJob
class Titles(MRJob):
    FILES = ["films.txt"]
    def mapper(self, _, line): yield open("films.txt", encoding="ISO-8859-1").read(), 1`;
    const { ok } = call(code, mapOf(["a"]), sideFile("cp1252", "Les Mis\xe9rables"));
    expect(JSON.parse(ok.pairs[0][0])).toBe("Les Misérables");
  });

  test.each([
    ["cp1252", "io.TextIOWrapper(sys.stdin.buffer, encoding='latin-1').read()", "Malmö \x80"],
    ["cp1252", "sys.stdin.reconfigure(encoding='cp1251') or sys.stdin.read()", "Malmц Ђ"],
    ["cp1252", "io.TextIOWrapper(sys.stdin.buffer).read()", "Malmö €"],
    ["cp1252", "open(0).read()", "Malmö €"],
    ["cp1252", "sys.stdin.read()", "Malmö €"],
    ["utf-16", "sys.stdin.read()", "Malmö €"],
    ["utf-16-be", "sys.stdin.buffer.read().decode('utf-16-be')", "Malmö €"],
    ["utf-8-sig", "sys.stdin.read()", "Malmö €"],
    ["utf-8-sig", "sys.stdin.buffer.read(4).hex()", "efbbbf4d"],
  ])("input in %s gives %s its text", (codec, read, expected) => {
    expect(printed(`print(*(${read}).split())`, { encodings: { "in.txt": codec } }, ["Malmö", "€"])).toBe(expected);
  });

  const AS_UTF_8 = "sys.stdin.reconfigure(encoding='utf-8')\n";
  const inputIn = (codec: string) => ({ encodings: { "in.txt": codec } });

  test.each([
    [`${AS_UTF_8}input()`, inputIn("cp1252"), /1\.1 converted.*Save the file as UTF-8/],
    ["sys.stdin.buffer.read().decode()", inputIn("utf-16"), /1\.1 converted/],
    ["open('films.txt', encoding='utf-8').read()", sideFile("cp1252", "\xe9"), /1\.1 converted/],
    [`${AS_UTF_8}int(input().split()[0])`, inputIn("utf-8-sig"), /1\.1 removed.*utf-8-sig/],
  ])("the failure of %j says how to get the result of release 1.1, except in a stored run", (text, module, remedy) => {
    expect(run(text, { ...module, revision: 1 }, ["5 €"]).failed.message).toMatch(remedy);
    expect(run(text, module, ["5 €"]).failed.message).not.toContain("1.1");
  });

  test.each([
    ["b'\\xe9'.decode()", {}],
    [`${AS_UTF_8}int(input())`, inputIn("utf-8-sig")],
  ])("the failure of %j is not blamed on the file's encoding", (text, module) => {
    expect(run(text, { ...module, revision: 1 }).failed.message).not.toContain("1.1");
  });

  test.each([
    [`${AS_UTF_8}for line in sys.stdin: print(line.strip())`, 1],
    ["print(sum(line == b'a\\n' for line in sys.stdin.buffer))", 1],
    [`${AS_UTF_8}input()\nprint(input())`, 0],
    ["print(input())", 0],
  ])("%j gets %i notes on a byte order mark", (text, count) => {
    const { notes } = run(text, inputIn("utf-8-sig"), Array(30).fill("a")).details;
    expect(notes).toEqual(Array(count).fill(expect.stringContaining("byte order mark")));
  });

  test("a byte order mark is skipped with its record", () => {
    const code = `${IMPORTS}${AS_UTF_8}for line in sys.stdin: print(int(line))`;
    expect(call(code, mapOf(["1", "2", "3"], true), inputIn("utf-8-sig")).ok.skipped).toEqual([0]);
  });

  test.each([
    ["cp1251", "ece8f0"],
    ["koi8-r", "cdc9d2"],
  ])("an input in %s is given as its own bytes", (codec, hex) => {
    const code = `${IMPORTS}raw = sys.stdin.buffer.read().strip()\nassert raw.hex() == "${hex}", raw`;
    expect(run(code, { encodings: { "in.txt": codec } }, ["мир"])).toHaveProperty("ok");
  });

  test.each(["cp1252", "cp1251", "shift_jis"])("input that cannot be written in %s is refused", (codec) => {
    expect(run("", { encodings: { "in.txt": codec } }, ["東"]).failed.message).toContain(codec);
  });
});

describe("the standard library", () => {
  test.each([
    ["print(select.select([sys.stdin], [], [], 2)[0] == [sys.stdin])", "True"],
    ["p = select.poll()\np.register(0, select.POLLIN)\nprint(p.poll())", "[(0, 1)]"],
    ["print(0 < time.process_time() < time.process_time() < 1)", "True"],
    ["print(0 < time.thread_time_ns() < 1e9)", "True"],
    ["os.environ['TZ'] = 'UTC'\ntime.tzset()\nprint(time.timezone)", "0"],
    ["print(zoneinfo.ZoneInfo('UTC').utcoffset(None))", "0:00:00"],
    ["print(csv.field_size_limit(2**63 - 1), len(next(csv.reader(['a' * 200000]))[0]))", "131072 200000"],
    ["locale.setlocale(locale.LC_ALL, '')\nprint(locale.atof('1.250'))", "1.25"],
  ])("%j prints %s", (text, expected) => {
    expect(printed(text)).toBe(expected);
  });

  test.each([
    ["locale.setlocale(locale.LC_ALL, 'de_DE.UTF-8')", "de_DE.UTF-8 is not available"],
    ["locale.setlocale(locale.LC_COLLATE, ('sv_SE', 'UTF-8'))", "unsupported locale"],
    ["os.environ['TZ'] = 'Europe/Oslo'; time.tzset()", "no time zones"],
    ["shutil.disk_usage('.')", "the module shutil needs the system call"],
    ["os.pipe()", "mapper.py needs the system call “pipe”"],
  ])("%j fails at its line", (text, message) => {
    expect(run(text).failed).toMatchObject({ line: 2, message: expect.stringContaining(message) });
  });

  test.each(["ctypes", "ctypes.util", "resource", "pwd"])("the missing module %s is named, with its line", (name) => {
    const message = `the module ${name.split(".")[0]} is a part of the standard library that is not available here`;
    expect(call(`import sys\nimport ${name}`, "check").failed).toMatchObject({ line: 2, message });
  });

  test.each([
    ["import math\nmath.log10(8 / 6)", "last digit"],
    ["from math import sqrt, cos as c", "last digit"],
  ])("%j gets a note", (text, note) => {
    const notes = [call(IMPORTS + text, "check"), run(text)].flatMap(({ details }) => details.notes);
    expect(notes).toContainEqual(expect.stringContaining(note));
  });

  test.each(["[head]", "{0: head}"])("a long chain of %s is freed", (link) => {
    expect(printed(`head = None\nfor _ in range(20000): head = ${link}\ndel head\nprint('freed')`)).toBe("freed");
  });

  test("the exact functions of math get no note", () => {
    expect(call("import math\ncost = math.floor(math.sqrt(2))", "check").details.notes).toEqual([]);
  });
});

describe("from revision 2", () => {
  const LATEST = { revision: 2 };

  test.each([
    ["print(min(sys.maxsize, 1709287200000), max(-sys.maxsize - 1, -(2**40)))", "1709287200000 -1099511627776"],
    ["from sys import maxsize as big\nprint(big == 2**63 - 1)", "True"],
    ["from sys import *\nprint(maxsize == 2**63 - 1, len(argv))", "True 1"],
    ["print({sys.maxsize for _ in range(1000)} == {2**63 - 1})", "True"],
    ["print(csv.field_size_limit(sys.maxsize), len(next(csv.reader(['a' * 200000]))[0]))", "131072 200000"],
    ["print(gzip.GzipFile(fileobj=io.BytesIO(gzip.compress(b'ab'))).read(), 'abc'[1 : sys.maxsize])", "b'ab' bc"],
    ["print(hasattr(sys, 'maxint'))", "False"],
    ["print(time.strftime('%F'), file=sys.stderr)\nprint('logged')", "logged"],
    ["start = time.time_ns()\nprint(time.time_ns() > start)", "True"],
  ])("%j prints %s", (text, expected) => {
    expect(printed(text, LATEST)).toBe(expected);
  });

  test.each([
    ["'a,b'.split(',', sys.maxsize)", "leave the argument out"],
    ["import itertools\nitertools.islice('ab', sys.maxsize)", "leave the argument out"],
    ["locale.setlocale(locale.LC_ALL, 'en_US.UTF-8')", "To group digits"],
    ["locale.setlocale(locale.LC_COLLATE, ('en_GB', 'UTF-8'))", "str.casefold"],
    ["import datetime\nprint(datetime.date.today().year - 1990)", "Pass the date as a parameter"],
    ["if time.time() - 1.766e9 < 30 * 86400: print('recent')", "Pass the date as a parameter"],
  ])("%j fails with a remedy, which an earlier revision does not", (text, remedy) => {
    expect(run(text, LATEST).failed.message).toContain(remedy);
    expect(run(text, { revision: 1 }).failed).toBeUndefined();
  });

  test("a side file that is not UTF-8 fails with a remedy, unless the script names its encoding", () => {
    const module = { ...LATEST, binaryFiles: { "s.txt": "6Q==" } };
    expect(run("print(open('s.txt').read())", module).failed.message).toContain("name its encoding");
    expect(printed("print(open('s.txt', encoding='cp1252').read())", module)).toBe("é");
  });

  test("an earlier revision keeps its sys.maxsize", () => {
    expect(printed("print(sys.maxsize)", { revision: 1 })).toBe("2147483647");
  });
});
