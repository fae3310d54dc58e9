// Three real etcd servers on 127.0.0.1, with faults. What the servers answer about themselves is recorded, so that their logs can be compared with it.

import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { closeSync, existsSync, openSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";

const PINNED = "etcd=3.4.16";
const INSTALLED = fileURLToPath(new URL("../../../target/etcd", import.meta.url));

/** Returns the program etcd: the one on the PATH, or else one from conda-forge, which is installed into target/. */
export function etcdProgram() {
  const runs = (program) => spawnSync(program, ["--version"]).status === 0;
  if (runs("etcd")) return "etcd";
  const program = join(INSTALLED, "bin/etcd");
  if (existsSync(program)) return program;
  if (!runs("micromamba"))
    throw new Error("This proof needs etcd on the PATH, or micromamba, with which it installs etcd.");
  const create = [
    "create",
    "--yes",
    "--quiet",
    "--prefix",
    INSTALLED,
    "--override-channels",
    "--channel",
    "conda-forge",
    PINNED,
  ];
  if (spawnSync("micromamba", create, { stdio: "inherit" }).status !== 0)
    throw new Error(`micromamba could not install ${PINNED}.`);
  return program;
}

/**
 * Runs three servers in `folder` while a client writes. The leader is killed and restarted, and the next leader is paused and resumed.
 * Returns the log files, the number of acknowledged writes, and the leaders as the servers' status gave them: `killed`, `paused` and `last`.
 */
export async function runWithFaults(program, folder, options) {
  const servers = await describeServers(folder);
  const start = (server) => startServer(program, server, servers, options);
  const client = startClient(servers);
  try {
    servers.forEach(start);
    const killed = await agreedLeader(servers);
    await kill(killed.server);
    await agreedLeader(without(servers, killed.server));
    start(killed.server);
    const paused = await agreedLeader(servers);
    paused.server.process.kill("SIGSTOP");
    await agreedLeader(without(servers, paused.server));
    paused.server.process.kill("SIGCONT");
    const last = await agreedLeader(servers);
    return { files: servers.map(({ log }) => log), writes: await client.stop(), killed, paused, last };
  } finally {
    await client.stop();
    await Promise.all(servers.map(kill));
  }
}

const without = (servers, server) => servers.filter((other) => other !== server);

/** Gives each server its name, its files, and two free ports. */
async function describeServers(folder) {
  const listeners = Array.from({ length: 6 }, () => createServer().listen(0, "127.0.0.1"));
  await Promise.all(listeners.map((listener) => once(listener, "listening")));
  const urls = listeners.map((listener) => `http://127.0.0.1:${listener.address().port}`);
  await Promise.all(listeners.map((listener) => once(listener.close(), "close")));
  return ["s1", "s2", "s3"].map((name, i) => ({
    name,
    folder,
    log: join(folder, `${name}.log`),
    peerUrl: urls[i],
    clientUrl: urls[i + 3],
  }));
}

/** Starts a server, whose output is added to its log. */
function startServer(program, server, servers, options) {
  const flags = {
    name: server.name,
    "listen-peer-urls": server.peerUrl,
    "initial-advertise-peer-urls": server.peerUrl,
    "listen-client-urls": server.clientUrl,
    "advertise-client-urls": server.clientUrl,
    "initial-cluster": servers.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join(),
  };
  const args = [...Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`), ...options];
  const log = openSync(server.log, "a");
  // etcd also takes settings and proxies from the environment, so it gets none.
  server.process = spawn(program, args, {
    cwd: server.folder,
    env: { PATH: process.env.PATH },
    stdio: ["ignore", log, log],
  });
  closeSync(log);
}

async function kill({ process }) {
  if (process?.kill("SIGKILL")) await once(process, "exit");
}

/** Sends a request to a server. Returns null if the server refuses it, or does not answer in a second. */
const ask = (server, path, body) =>
  fetch(`${server.clientUrl}/v3/${path}`, {
    method: "POST",
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(1000),
  })
    .then((answer) => (answer.ok ? answer.json() : null))
    .catch(() => null);

const put = (server, value) => ask(server, "kv/put", { key: btoa("count"), value: btoa(`${value}`) });

/** Writes through one server after the other. `stop` returns the number of acknowledged writes. */
function startClient(servers) {
  let isStopped = false;
  const writing = (async () => {
    let writes = 0;
    for (let turn = 0; !isStopped; turn++) {
      if (await put(servers[turn % servers.length], turn)) writes++;
      await sleep(50);
    }
    return writes;
  })();
  return {
    stop() {
      isStopped = true;
      return writing;
    },
  };
}

/** Waits until these servers all name the same term, and the same leader among them. Returns that server and the term. */
async function agreedLeader(servers) {
  for (const end = Date.now() + 60_000; Date.now() < end; await sleep(200)) {
    // The status of etcd 3.4 has the term of the last applied entry. A write through the server makes that the present term.
    const states = await Promise.all(
      servers.map(async (server) => (await put(server, 0)) && ask(server, "maintenance/status", {})),
    );
    if (!states.every((state) => state && state.leader === states[0].leader && state.raftTerm === states[0].raftTerm))
      continue;
    const server = servers[states.findIndex((state) => state.header.member_id === state.leader)];
    if (server) return { server, term: Number(states[0].raftTerm) };
  }
  throw new Error(`${servers.map(({ name }) => name).join(", ")} did not agree on a leader in 60 s.`);
}
