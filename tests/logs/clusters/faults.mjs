// Takes three real servers on 127.0.0.1 through five faults, or into an outage that does not end.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync, readFileSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { until } from "./requests.mjs";
import { truthOf, watch } from "./watch.mjs";

/**
 * @typedef {{ name: string, folder: string, peer: string, http: string, client: string }} Server
 * @typedef {object} System
 * @property {string} program
 * @property {[number, number]} electionTimeout The range from which a server draws its timeout, in milliseconds.
 * @property {(server: Server, servers: Server[]) => string[]} configure Returns the program's arguments.
 * @property {(server: Server, servers: Server[]) => Promise<void>} [join] What an operator does after each start.
 * @property {(leader: Server) => Promise<unknown>} [fill] Creates data, once.
 * @property {(server: Server) => Promise<{ leads: boolean, term?: number } | null>} status
 * @property {(leader: Server, servers: Server[]) => Promise<boolean>} isHealthy Whether all servers follow the leader and can vote.
 * @property {(leader: Server, follower: Server) => Promise<unknown>} transfer
 */

/** Each fault ends the leader's reign, and leaves all servers running. */
export const FAULTS = {
  async kill({ leader, successor, start }) {
    await end(leader, "SIGKILL");
    await successor();
    await start([leader]);
  },
  async pause({ leader, successor }) {
    leader.process.kill("SIGSTOP");
    await successor();
    leader.process.kill("SIGCONT");
  },
  async "lost quorum"({ leader, followers, leads, start, system }) {
    await Promise.all(followers.map((server) => end(server, "SIGKILL")));
    await until("the leader to give up", () => !leads(leader));
    // The outage must be much longer than the tolerance of its measurement.
    await sleep(3 * system.electionTimeout[1]);
    await start(followers);
  },
  async transfer({ leader, followers, successor, system }) {
    await system.transfer(leader, followers[0]);
    await successor();
  },
  async restart({ leader, successor, start }) {
    await end(leader, "SIGINT");
    await successor();
    await start([leader]);
  },
};

/**
 * Returns the logs by their file names, and what the servers' status told from the moment when the cluster was first
 * healthy.
 * @param {System} system
 */
export const runWithFaults = (system, folder) =>
  withCluster(system, folder, async ({ servers, reigns, leads, start, steadyLeader }) => {
    const first = await steadyLeader();
    const setUp = reigns.length - 1;
    await system.fill?.(first);
    for (const [name, fault] of Object.entries(FAULTS)) {
      const leader = await steadyLeader();
      const leadership = Object.assign(reigns.at(-1), { fault: name });
      const successor = () => until(`a leader after the ${name}`, () => reigns.at(-1) !== leadership);
      await fault({ leader, followers: servers.filter((one) => one !== leader), leads, successor, start, system });
    }
    await steadyLeader();
    const starts = Object.fromEntries(servers.map(({ name, starts }) => [name, starts]));
    return { electionTimeout: system.electionTimeout, starts, ...truthOf(reigns.slice(setUp)) };
  });

/** Kills all servers but the leader, or all but a follower. Returns the logs from a few election timeouts later. */
export const runWithOneSurvivor = (system, folder, survivor) =>
  withCluster(system, folder, async ({ servers, steadyLeader }) => {
    const leader = await steadyLeader();
    const spared = servers.find((server) => (server === leader) === (survivor === "leader"));
    const killed = servers.filter((server) => server !== spared);
    await Promise.all(killed.map((server) => end(server, "SIGKILL")));
    await sleep(4 * system.electionTimeout[1]);
    return { killed: killed.map(({ name }) => name) };
  });

/** Starts a cluster for `act`. Returns the logs as `files`, and the result of `act` as `truth`. */
export async function withCluster(system, folder, act) {
  const servers = await describeServers(folder);
  const { reigns, leads, stop } = watch(system, servers);
  const start = async (some) => {
    for (const server of some) launch(system, server, servers);
    for (const server of some) await system.join?.(server, servers);
  };
  const steadyLeader = () =>
    until("a steady leader", async () => {
      const leadership = reigns.at(-1);
      const leader = servers.find(({ name }) => name === leadership?.server);
      if (!leader || !(await system.isHealthy(leader, servers))) return null;
      await sleep(2 * system.electionTimeout[1]);
      if (leads(leader) !== leadership || leadership !== reigns.at(-1) || !leadership.term) return null;
      leadership.isSettled = true;
      return leader;
    });
  try {
    await start(servers);
    const truth = await act({ servers, reigns, leads, start, steadyLeader });
    const logs = servers.map(({ name, log }) => [`${name}.log`, readFileSync(log, "utf8").replaceAll(folder, "/data")]);
    return { files: Object.fromEntries(logs), truth };
  } finally {
    await stop();
    await Promise.all(servers.map((server) => end(server, "SIGKILL")));
  }
}

/** Gives each server its name, its log, and three free ports. */
async function describeServers(folder) {
  const listeners = Array.from({ length: 9 }, () => createServer().listen(0, "127.0.0.1"));
  await Promise.all(listeners.map((listener) => once(listener, "listening")));
  const addresses = listeners.map((listener) => `127.0.0.1:${listener.address().port}`);
  await Promise.all(listeners.map((listener) => once(listener.close(), "close")));
  return ["s1", "s2", "s3"].map((name) => {
    const [peer, http, client] = addresses.splice(0, 3);
    return { name, folder, log: join(folder, `${name}.log`), peer, http, client, starts: 0 };
  });
}

function launch(system, server, servers) {
  const log = openSync(server.log, "a");
  // The servers also take settings and proxies from the environment, so they do not get ours.
  server.process = spawn(system.program, system.configure(server, servers), {
    cwd: server.folder,
    env: { PATH: process.env.PATH, HOME: server.folder, TZ: "UTC" },
    stdio: ["ignore", log, log],
  });
  server.starts++;
  closeSync(log);
}

async function end({ process }, signal) {
  if (process?.kill(signal)) await once(process, "exit");
}
