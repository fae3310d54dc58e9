// Experiments on the latency and throughput of the key/value service.

import { span } from "@splitbrain/shared/format.js";
import type { Config, Micros } from "@splitbrain/shared/internal/engine.js";
import { MAX_NORMAL_WAIT, type ServiceSetup, SLOW_WRITE } from "../../../../model/measurements/setup.js";
import type { Design, Experiment } from "../experiment.js";
import {
  BATCHING,
  CLIENTS,
  clientRegion,
  configured,
  electionTimeouts,
  leaderRegion,
  numeric,
  READS,
  SERVERS,
  SLOW_FOLLOWERS,
  varies,
  WRITES,
} from "../settings.js";

type ServiceDesign = Promise<Design<ServiceSetup>>;

/** One client puts values of the size that etcd's benchmark uses. */
export const PUTS = { kind: "service", clients: 1, writes: 1000, valueBytes: 256 } as const;
export const THROUGHPUT = { metrics: ["throughput", "median", "p99"], seeds: () => 3 } as const;
const LATENCY = { metrics: ["median", "p99", "throughput"], seeds: () => 5 } as const;

/** The machines of etcd's benchmark. docs/reference/costs.md has the sources. */
const ETCD_MACHINES: Partial<Config> = { bandwidth: 2_000_000_000, diskBandwidth: 24_000_000 };

/** The processor time of a message that fits etcd's benchmark. */
const ETCD_SERVICE_TIME: Micros = 4;

const TIMEOUTS = electionTimeouts<ServiceSetup>("50–100", "150–300", "500–1000", "1000–2000", "2500–5000");
/** Each message takes a random extra time up to this. With more, a normal put could exceed `MAX_NORMAL_WAIT`. */
const JITTER = numeric<ServiceSetup>(
  "Jitter, ms",
  [0, 25, 50, 100],
  [0, 100],
  ({ config: { latency: [shortest, longest] = [0, 0] } }) => (longest - shortest) / 1000,
  (setup, jitter) => {
    const [shortest] = setup.config.latency ?? [0];
    return configured(setup, { latency: [shortest, shortest + jitter * 1000] });
  },
);

const isEtcdUnderLoad = ({ clients, config }: ServiceSetup): boolean => clients === 1000 && config.servers === 3;

const cluster = (servers: number, network: Partial<Config>): Partial<Config> => ({
  ...network,
  servers,
  clients: 1,
  workers: 0,
  serviceTime: ETCD_SERVICE_TIME,
  batching: true,
  parallelWrite: true,
  reads: "read-index",
  maxRaftState: null,
});

export const SERVICE: Readonly<Record<string, Experiment<ServiceSetup>>> = {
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
    published: [
      {
        source: "etcd 3.2",
        values: {
          1: { statement: "583/s, mean 1.6 ms", figures: { throughput: 583 } },
          1000: { statement: "44,341/s, mean 22 ms", figures: { throughput: 44_341 } },
        },
      },
      {
        source: "etcd 3.2",
        changed: new Map([[WRITES, "0"]]),
        values: {
          1: { statement: "1,353/s, mean 0.7 ms", figures: { throughput: 1_353 } },
          1000: { statement: "141,578/s, mean 5.5 ms", figures: { throughput: 141_578 } },
        },
      },
    ],
    notes: [
      {
        heading: "Requests share disk writes",
        text:
          "One client leaves the servers idle while its messages travel. " +
          "The requests of many clients overlap, and with batching all that wait share one write and one message. " +
          "Without it, each entry needs its own write, and more clients only lengthen the queue.",
        describes: (setups) => varies(CLIENTS, setups) && setups.every(({ writes }) => writes > 0),
      },
      {
        heading: "etcd reaches its limit sooner",
        text: "With batching, the disks' 24 MB/s limit the puts of 1,000 clients. etcd also writes each value to its database.",
        describes: (setups) => setups.some((setup) => isEtcdUnderLoad(setup) && setup.writes === 1000),
      },
      {
        heading: "Reads need no disk",
        text:
          "With ReadIndex a get writes nothing, so without puts batching makes no difference. " +
          `A few clients wait mostly for the network. A thousand wait for the leader's processor, which needs ${span(ETCD_SERVICE_TIME)} for each message.`,
        describes: (setups) => setups.some(({ writes }) => writes === 0),
      },
    ],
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
    notes: [
      {
        heading: "The leader's link is the limit",
        text:
          "The leader sends every entry to every follower, over its one link. " +
          "More servers survive more failures, but they do not share the work. " +
          "With one client the link is nearly idle, and the size of the cluster matters little.",
        describes: (setups) =>
          varies(SERVERS, setups) && setups.every(({ clients, config }) => clients >= 100 && config.batching),
      },
    ],
  },
  "slow-follower": {
    title: "Does a slow follower hurt?",
    about: `Ten clients write to five servers in one data centre. A slow follower needs ${span(SLOW_WRITE)} for each disk write.`,
    design: async ({ network }): ServiceDesign => ({
      base: { ...PUTS, clients: 10, slowFollowers: 3, config: cluster(5, await network("one-data-centre")) },
      settings: [SLOW_FOLLOWERS, CLIENTS, BATCHING],
      ...LATENCY,
    }),
    notes: [
      {
        heading: "Only when the majority needs it",
        text:
          "An entry is committed once three of the five servers have it. " +
          "So two slow followers cost nothing, and with a third every put waits for a slow disk.",
        describes: (setups) => varies(SLOW_FOLLOWERS, setups),
      },
    ],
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
    notes: [
      {
        heading: "Count the round trips",
        text:
          "A read through the log or with ReadIndex goes to the leader, which then waits for a majority. " +
          "A lease saves the second round trip, but relies on clocks. " +
          "A local read needs no leader, and can return an old value.",
        describes: (setups) => varies(READS, setups),
      },
      {
        heading: "ReadIndex waits for the next round",
        text:
          "A round of heartbeats confirms only the reads that arrived before it began. " +
          "With several clients, a read often arrives during a round and waits for the next, so it can be slower than a read through the log.",
        describes: (setups) => setups.some(({ clients, config }) => clients > 1 && config.reads === "read-index"),
      },
    ],
  },
  leader: {
    title: "Where should the leader be?",
    about: "Five servers stand in five regions, with the round trips that Azure has measured. One client puts values.",
    async design({ network }): ServiceDesign {
      const config = cluster(5, await network("five-regions"));
      const sites = config.topology?.sites ?? [];
      return { base: { ...PUTS, config }, settings: [leaderRegion(sites), clientRegion(sites)], ...LATENCY };
    },
    notes: [
      {
        heading: "Near the clients, and near a majority",
        text:
          "A put takes one round trip from the client to the leader, " +
          "and one from the leader to its second nearest follower. The two farthest followers do not matter.",
        describes: () => true,
      },
    ],
  },
  continents: {
    title: "Which election timeout works across continents?",
    about:
      "Five servers start in five regions, with round trips of 73 to 264 ms. " +
      "Jitter adds up to 100 ms to each message. One client puts values for a minute, and half-way through it the leader restarts. " +
      `Each wait of over ${span(MAX_NORMAL_WAIT)} counts as time without service.`,
    design: async ({ network }): ServiceDesign => ({
      base: JITTER.apply(
        TIMEOUTS.apply({ ...PUTS, hasFailover: true, config: cluster(5, await network("five-regions")) }, "1000–2000"),
        "100",
      ),
      settings: [TIMEOUTS, JITTER],
      metrics: ["outage", "terms"],
      seeds: () => 7,
    }),
    notes: [
      {
        heading: "Well above the round trip",
        text:
          "A candidate whose timeout is shorter than the round trip to a majority " +
          "starts again before its votes arrive (§5.6). " +
          "A much longer timeout is stable, but the service is down for that long whenever it loses its leader. " +
          "Real networks and disks also have rare, much longer delays, so operators leave a wider margin than these runs need.",
        describes: (setups) => varies(TIMEOUTS, setups) && setups.every((setup) => JITTER.read(setup) === "100"),
      },
      {
        heading: "A steady network hides the risk",
        text:
          "With little jitter, heartbeats arrive at regular intervals however far they travel. " +
          "So a leader can stay even with a timeout near the round trip. With 100 ms of jitter, 150–300 ms no longer works.",
        describes: (setups) => setups.some((setup) => Number(JITTER.read(setup)) <= 50),
      },
    ],
  },
};
