// How to run and ask NATS JetStream. The group that is watched is that of the metadata. A stream adds a second group to
// the logs.

import { writeFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { connect } from "node:net";
import { join } from "node:path";
import { fromDebian } from "./programs.mjs";
import { ask } from "./requests.mjs";

const metadata = async (server) => (await ask(server.http, "jsz"))?.meta_cluster;

/** @returns {import("./faults.mjs").System} */
export const nats = (...options) => ({
  program: fromDebian("nats-server"),
  electionTimeout: [4000, 9000],
  configure(server, servers) {
    const users = (user) => [{ user, password: user }];
    const routes = servers.filter((other) => other !== server).map(({ peer }) => `nats://${peer}`);
    const settings = {
      server_name: server.name,
      listen: server.client,
      http: server.http,
      jetstream: { store_dir: server.name },
      cluster: { name: "proof", listen: server.peer, routes },
      accounts: { SYS: { users: users("admin") }, SHOP: { users: users("shop"), jetstream: true } },
      system_account: "SYS",
    };
    writeFileSync(join(server.folder, `${server.name}.conf`), JSON.stringify(settings, null, 1));
    return ["--config", `${server.name}.conf`, ...options];
  },
  async status(server) {
    // The monitor of NATS 2.9 has no terms, so the term comes from the file in which the server keeps it with its vote.
    const saved = await readFile(join(server.folder, server.name, "jetstream/SYS/_js_/_meta_/tav.idx")).catch(() => []);
    const state = await metadata(server);
    return state && { leads: state.leader === server.name, term: saved.length >= 8 ? saved.readUInt32LE() : undefined };
  },
  async isHealthy(leader, servers) {
    return (await Promise.all(servers.map(metadata))).every((state) => state?.leader === leader.name);
  },
  fill: (leader) => request(leader, "shop", "STREAM.CREATE.orders", '{"name":"orders","num_replicas":3}'),
  transfer: (leader) => request(leader, "admin", "META.LEADER.STEPDOWN", ""),
});

/** Sends one request to the API of JetStream, and waits for its answer or for five seconds of silence. */
function request(server, user, subject, body) {
  const [host, port] = server.client.split(":");
  const socket = connect(Number(port), host);
  const login = JSON.stringify({ user, pass: user, verbose: false });
  socket.write(`CONNECT ${login}\r\nSUB answer 1\r\nPUB $JS.API.${subject} answer ${body.length}\r\n${body}\r\n`);
  socket.setTimeout(5000, () => socket.destroy());
  socket.on("data", (data) => data.includes("MSG answer") && socket.destroy());
  return new Promise((resolve, reject) => socket.on("close", resolve).on("error", reject));
}
