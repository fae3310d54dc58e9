import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { fileURLToPath } from "node:url";
import { addressesOf, serve } from "./serve.mjs";

/** Another address of this machine. */
const SECOND = "127.0.0.2";

let house;
let server;

before(async () => {
  house = mkdtempSync(join(tmpdir(), "splitbrain-serve-"));
  mkdirSync(join(house, "site/assets"), { recursive: true });
  mkdirSync(join(house, "site-next-door"));
  writeFileSync(join(house, "secret.txt"), "secret");
  writeFileSync(join(house, "site-next-door/secret.txt"), "secret");
  writeFileSync(join(house, "site/index.html"), "<!doctype html>");
  for (const name of ["a.wasm", "a.js", "a.css", "a.svg", "a.txt", "a.json", "a.strange", "two words.txt"])
    writeFileSync(join(house, "site/assets", name), "x");
  symlinkSync(join(house, "secret.txt"), join(house, "site/link.txt"));
  server = await serve(join(house, "site"), 0);
});

after(async () => {
  await server.close();
  rmSync(house, { recursive: true });
});

/** Sends a path exactly as written, which `fetch` would tidy first. */
async function statusOf(path) {
  const socket = connect(Number(new URL(server.address).port), "127.0.0.1");
  socket.write(`GET ${path} HTTP/1.0\r\n\r\n`);
  let answer = "";
  for await (const chunk of socket) answer += chunk;
  assert.ok(!answer.includes("secret"), `${path} gave the secret away`);
  return Number(answer.split(" ")[1]);
}

test("every kind of file has its type", async () => {
  const expected = {
    "": "text/html; charset=utf-8",
    "assets/a.wasm": "application/wasm",
    "assets/a.js": "text/javascript; charset=utf-8",
    "assets/a.css": "text/css; charset=utf-8",
    "assets/a.svg": "image/svg+xml",
    "assets/a.txt": "text/plain; charset=utf-8",
    "assets/a.json": "application/json; charset=utf-8",
    "assets/a.strange": "application/octet-stream",
    "assets/two%20words.txt": "text/plain; charset=utf-8",
    "assets/a.js?v=1": "text/javascript; charset=utf-8",
  };
  for (const [path, type] of Object.entries(expected)) {
    const answer = await fetch(server.address + path);
    assert.equal(answer.status, 200, path);
    assert.equal(answer.headers.get("content-type"), type, path);
    assert.equal(answer.headers.get("x-content-type-options"), "nosniff");
  }
});

test("a file is compressed for a client that can read it so", async () => {
  const get = (encoding) => fetch(`${server.address}assets/a.wasm`, { headers: { "accept-encoding": encoding } });
  const [packed, plain] = [await get("gzip"), await get("identity")];
  assert.deepEqual([packed.headers.get("content-encoding"), await packed.text()], ["gzip", "x"]);
  assert.deepEqual([plain.headers.get("content-encoding"), await plain.text()], [null, "x"]);
});

test("a file that is kept elsewhere is served at its path in the folder, and its neighbours are not", async (t) => {
  writeFileSync(join(house, "engine.wasm"), "engine");
  const elsewhere = new Map([["assets/b.wasm", join(house, "engine.wasm")]]);
  const { address, close } = await serve(join(house, "site"), 0, "127.0.0.1", { elsewhere });
  t.after(close);

  const answer = await fetch(`${address}assets/b.wasm`);
  assert.equal(await answer.text(), "engine");
  assert.equal(answer.headers.get("content-type"), "application/wasm");
  assert.match(answer.headers.get("cache-control"), /immutable/);
  assert.equal((await fetch(`${address}assets/secret.txt`)).status, 404);
});

test("nothing outside the folder is served", async () => {
  for (const path of [
    "/../secret.txt",
    "/assets/../../secret.txt",
    "/%2e%2e/secret.txt",
    "/..%2fsecret.txt",
    "/..%5csecret.txt",
    "/../site-next-door/secret.txt",
    "//secret.txt",
    "/link.txt",
    "/assets",
    "/nothing",
  ])
    assert.equal(await statusOf(path), 404, path);
});

// Node's own resolution of paths differs from the system's here, as it does on Windows for short names and the case of
// a drive.
test("the folder is the one that the system finds", async (t) => {
  symlinkSync(join(house, "site/assets"), join(house, "assets"));
  symlinkSync("assets/..", join(house, "alias"));
  const other = await serve(join(house, "alias"), 0);
  t.after(other.close);
  assert.equal((await fetch(other.address)).status, 200);
  assert.equal((await fetch(`${other.address}secret.txt`)).status, 404);
});

test("a malformed path is refused and the server lives on", async () => {
  for (const path of ["/%", "/%00", "secret.txt"]) assert.equal(await statusOf(path), 400, path);
  assert.equal(await statusOf("/"), 200);
});

test("a method that is not a read is refused", async () => {
  const answer = await fetch(server.address, { method: "POST", body: "x" });
  assert.equal(answer.status, 405);
  assert.equal(answer.headers.get("allow"), "GET, HEAD");
});

test("it listens at the address that it is given", async () => {
  assert.match(server.address, /^http:\/\/127\.0\.0\.1:/);
  const second = await serve(join(house, "site"), 0, SECOND);
  assert.equal(new URL(second.address).hostname, SECOND);
  assert.equal((await fetch(second.address)).status, 200);
  await second.close();
});

test("the addresses for other machines are told only if it listens to them all", () => {
  const cards = {
    lo: [{ address: "127.0.0.1", family: "IPv4", internal: true }],
    eth0: [
      { address: "192.0.2.7", family: "IPv4", internal: false },
      { address: "2001:db8::7", family: "IPv6", internal: false },
    ],
  };
  for (const [address, expected] of [
    ["127.0.0.1", ["http://127.0.0.1:80/"]],
    ["192.0.2.7", ["http://192.0.2.7:80/"]],
    ["::1", ["http://[::1]:80/"]],
    ["0.0.0.0", ["http://127.0.0.1:80/", "http://192.0.2.7:80/"]],
    ["::", ["http://[::1]:80/", "http://192.0.2.7:80/"]],
  ])
    assert.deepEqual(addressesOf({ address, port: 80 }, cards), expected);
});

/** Runs the script, and returns what it says until it has said so much or ends. */
async function output(environment, enough) {
  const script = fileURLToPath(new URL("serve.mjs", import.meta.url));
  const env = { ...process.env, ...environment };
  const running = spawn(process.execPath, [script, join(house, "site")], { env });
  let words = "";
  for (const stream of [running.stdout, running.stderr])
    stream.on("data", (chunk) => {
      words += chunk;
      if (enough.test(words)) running.kill();
    });
  const [code] = await once(running, "close");
  return { words, code };
}

test("HOST opens the page at another address, but not if it is only the name of this machine", async () => {
  const asked = await output({ PORT: "0", HOST: SECOND }, /stops it/);
  assert.match(asked.words, /at http:\/\/127\.0\.0\.2:\d+\//);
  const named = await output({ PORT: "0", HOST: "x86_64-linux-gnu" }, /only this machine/);
  assert.match(named.words, /at http:\/\/127\.0\.0\.1:\d+\//);
});

test("a taken port is told in words that help", async () => {
  const { port } = new URL(server.address);
  const { words, code } = await output({ PORT: port, HOST: "" }, /stops it/);
  assert.equal(code, 1);
  assert.match(words, new RegExp(`Port ${port} is taken.*PORT=`));
});
