// Package shardcfg stands in for the course's package of this name. A shard is a part of the keys, and a configuration
// says which group of servers serves each shard.
package shardcfg

import (
	"encoding/json"
	"hash/fnv"
	"sort"

	tester "6.5840/tester1"
)

// A Tshid is the number of a shard.
type Tshid int

// A Tnum is the number of a configuration. Each change adds one.
type Tnum int

const NShards = 12

// Gid1 is the group that serves all shards at first.
const Gid1 = tester.Tgid(1)

// Key2Shard uses the course's hash function, because a failure names the shard that this function gives.
func Key2Shard(key string) Tshid {
	hash := fnv.New32a()
	hash.Write([]byte(key))
	return Tshid(hash.Sum32() % NShards)
}

// A ShardConfig is a configuration.
type ShardConfig struct {
	Num    Tnum
	Shards [NShards]tester.Tgid
	Groups map[tester.Tgid][]string // The names of each group's servers.
}

// Next returns the following configuration, which deals out the shards to these groups in turn.
func (cfg *ShardConfig) Next(groups map[tester.Tgid][]string) *ShardConfig {
	var gids []int
	for gid := range groups {
		gids = append(gids, int(gid))
	}
	sort.Ints(gids)
	next := &ShardConfig{Num: cfg.Num + 1, Groups: groups}
	for shard := range next.Shards {
		next.Shards[shard] = tester.Tgid(gids[shard%len(gids)])
	}
	return next
}

// Servers returns the names of the servers that serve a shard.
func (cfg *ShardConfig) Servers(shard Tshid) []string { return cfg.Groups[cfg.Shards[shard]] }

func (cfg *ShardConfig) String() string {
	text, err := json.Marshal(cfg)
	if err != nil {
		panic(err)
	}
	return string(text)
}

// FromString reads what String has written.
func FromString(text string) *ShardConfig {
	cfg := &ShardConfig{}
	if err := json.Unmarshal([]byte(text), cfg); err != nil {
		panic(err)
	}
	return cfg
}
