// Experiments on the latency and throughput of the key/value service.

import { span } from "@splitbrain/shared/format.js";
import type { Config } from "splitbrain";
import { type ServiceSetup, SLOW_WRITE } from "../../../../model/trials/setup.js";
import type { Design, Experiment } from "../experiment.js";
import {
  BATCHING,
  CLIENTS,
  clientRegion,
  electionTimeouts,
  leaderRegion,
  READS,
  SERVERS,
  SLOW_FOLLOWERS,
  WRITES,
} from "../settings.js";

type ServiceDesign = Promise<Design<ServiceSetup>>;

/** One client puts values of the size that etcd's benchmark uses. */
export const PUTS = { kind: "service", clients: 1, writes: 1000, valueBytes: 256 } as const;
export const THROUGHPUT = { metrics: ["throughput", "median", "p99"], seeds: () => 3 } as const;
const LATENCY = { metrics: ["median", "p99", "throughput"], seeds: () => 5 } as const;

/** The machines of etcd's benchmark. docs/costs.md has the sources. */
const ETCD_MACHINES: Partial<Config> = { bandwidth: 2_000_000_000, diskBandwidth: 24_000_000 };

const cluster = (servers: number, network: Partial<Config>): Partial<Config> => ({
  ...network,
  servers,
  clients: 1,
  workers: 0,
  batching: true,
  parallelWrite: true,
  reads: "read-index",
  maxRaftState: null,
});

export const SERVICE: Readonly<Record<string, Experiment>> = {
  clients: {
    title: "Why are many clients faster than one?",
    about:
      "Three servers have the disks and links of etcd's benchmark. Each client puts a value of 256 bytes, waits for the answer, and puts the next.",
    design: async ({ network }): ServiceDesign => ({
      base: { ...PUTS, clients: 100, config: cluster(3, { ...(await network("one-data-centre")), ...ETCD_MACHINES }) },
      settings: [CLIENTS, SERVERS, WRITES],
      curves: BATCHING,
      ...THROUGHPUT,
    }),
    published: {
      source: "etcd 3.2",
      values: {
        1: { says: "583/s, mean 1.6 ms", figures: { throughput: 583 } },
        1000: { says: "44,341/s, mean 22 ms", figures: { throughput: 44_341 } },
      },
    },
    notes: {
      "Requests share disk writes":
        "One client leaves the servers idle while its messages travel. " +
        "The requests of many clients overlap, and with batching all that wait share one write and one message. " +
        "Without it, each entry needs its own write, and more clients only lengthen the queue.",
      "etcd reaches its limit sooner":
        "Here only the disks' 24 MB/s limit the puts of 1,000 clients. etcd also needs CPU time, and writes each value to its database.",
    },
  },
  servers: {
    title: "How much slower are more servers?",
    about: "A hundred clients put values of 1 KiB. The servers share a data centre, and each has a link of 1 Gbit/s.",
    nextLesson: "kv/reads-across-regions",
    design: async ({ network }): ServiceDesign => ({
      base: { ...PUTS, clients: 100, valueBytes: 1024, config: cluster(3, await network("one-data-centre")) },
      settings: [SERVERS, CLIENTS, BATCHING],
      ...THROUGHPUT,
    }),
    notes: {
      "The leader's link is the limit":
        "The leader sends every entry to every follower, over its one link. " +
        "More servers survive more failures, but they do not share the work. " +
        "With one client the link is nearly idle, and the size of the cluster matters little.",
    },
  },
  "slow-follower": {
    title: "Does a slow follower hurt?",
    about: `Ten clients write to five servers in one data centre. A slow follower needs ${span(SLOW_WRITE)} for each disk write.`,
    design: async ({ network }): ServiceDesign => ({
      base: { ...PUTS, clients: 10, slowFollowers: 3, config: cluster(5, await network("one-data-centre")) },
      settings: [SLOW_FOLLOWERS, CLIENTS, BATCHING],
      ...LATENCY,
    }),
    notes: {
      "Only when the majority needs it":
        "An entry is committed once three of the five servers have it. So two slow followers cost nothing, and with a third every put waits for a slow disk.",
    },
  },
  reads: {
    title: "Which read mode is fastest across regions?",
    about:
      "Three servers stand in East US, West US and West Europe. A client in East US only reads. The leader is near it, or far away.",
    nextLesson: "mapreduce/one-word",
    design: async ({ network }): ServiceDesign => ({
      base: { ...PUTS, writes: 0, config: cluster(3, await network("three-regions")) },
      settings: [READS, CLIENTS],
      curves: leaderRegion(["East US", "West Europe"]),
      ...LATENCY,
    }),
    notes: {
      "Count the round trips":
        "A read through the log or with ReadIndex goes to the leader, which then waits for a majority. " +
        "A lease saves the second round trip, but relies on clocks. " +
        "A local read needs no leader, and can return an old value.",
    },
  },
  leader: {
    title: "Where should the leader be?",
    about: "Five servers stand in five regions, with the round trips that Azure has measured. One client puts values.",
    async design({ network }): ServiceDesign {
      const config = cluster(5, await network("five-regions"));
      const sites = config.topology?.sites ?? [];
      return { base: { ...PUTS, config }, settings: [leaderRegion(sites), clientRegion(sites)], ...LATENCY };
    },
    notes: {
      "Near the clients, and near a majority":
        "A put takes one round trip from the client to the leader, " +
        "and one from the leader to its second nearest follower. The two farthest followers do not matter.",
    },
  },
  continents: {
    title: "Which election timeout works across continents?",
    about:
      "Five servers start in five regions, with round trips of 73 to 264 ms. They must elect a leader and serve one client.",
    design: async ({ network }): ServiceDesign => ({
      base: { ...PUTS, leaderSite: null, config: cluster(5, await network("five-regions")) },
      settings: [electionTimeouts("25–50", "50–100", "150–300", "500–1000", "2000–4000"), SERVERS],
      metrics: ["firstAnswer", "terms"],
      seeds: () => 7,
    }),
    notes: {
      "Well above the round trip":
        "A candidate whose timeout is shorter than the round trip to a majority " +
        "starts again before its votes arrive (§5.6). " +
        "A much longer timeout is stable, but the service is down for that long whenever it loses its leader.",
    },
  },
};
