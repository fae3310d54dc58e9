// Asks each server again and again whether it leads. Leaders and outages are measured from these answers, and never
// from the logs.

import { setTimeout as sleep } from "node:timers/promises";

const INTERVAL = 100;

/**
 * Starts to ask. `leaderships` grows by one whenever a server begins to say that it leads, and has the times of all these
 * answers. `leads` returns the server's reign if its last answer said so.
 */
export function watch(system, servers) {
  const leaderships = [];
  const present = new Map();
  let isStopped = false;
  const asking = servers.map(async (server) => {
    for (let leadership; !isStopped; await sleep(INTERVAL)) {
      const state = await system.status(server);
      if (state?.leads) {
        if (leadership?.pid !== server.process.pid) {
          leadership = { server: server.name, pid: server.process.pid, times: [] };
          leaderships.push(leadership);
        }
        leadership.times.push(Date.now());
        // A status can have the term of the last entry, which lags at first. A deposed leader can have its successor's
        // term.
        if (state.term && leadership === leaderships.at(-1) && !leadership.isSettled) leadership.term = state.term;
      } else if (state) leadership = undefined;
      present.set(server, state && leadership);
    }
  });
  return {
    reigns: leaderships,
    leads: (server) => present.get(server),
    stop() {
      isStopped = true;
      return Promise.all(asking);
    },
  };
}

/**
 * Returns the leaders, and the time between each two. `fault` is null if a leader was lost unplanned, as on a busy
 * machine.
 */
export function truthOf(leaderships) {
  const text = (time) => new Date(time).toISOString();
  return {
    leaders: leaderships.map(({ server, term, times }) => ({ server, term, from: text(times[0]) })),
    outages: leaderships.slice(1).map(({ times: [to] }, index) => {
      const { times, fault = null } = leaderships[index];
      const from = times.findLast((time) => time <= to);
      return { fault, from: text(from), to: text(to), milliseconds: to - from };
    }),
  };
}
