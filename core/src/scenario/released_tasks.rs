//! The tasks of our lessons that have changed since a release.
//!
//! A solution carries the task that it was made for. If that is a released version of the lesson, the solution is
//! checked against it, and so keeps its verdict. A test prints the rows whenever a lesson's task changes.

/// The [fingerprint](super::Homework::fingerprint) of each such task as it was released, and as it is today.
pub(super) const RELEASED_TASKS: &[(u64, u64)] = &[
    (13_968_903_670_374_291_031, 6_780_509_352_711_125_122), // challenges/backup-wins
    (12_714_053_705_807_821_437, 17_897_800_568_839_995_378), // challenges/each-worker-once
    (17_889_433_581_256_733_986, 14_546_651_078_005_784_415), // challenges/grow-and-survive
    (6_166_425_358_434_863_787, 1_616_888_696_322_964_979),  // challenges/lost-entry
    (16_281_502_399_108_306_791, 6_289_016_711_604_853_322), // challenges/one-line
    (12_343_934_477_023_269_701, 3_294_824_179_245_001_345), // challenges/useless-leader
    (2_553_702_690_077_493_924, 14_258_505_239_118_222_003), // kv/place-taken
    (7_230_678_360_107_491_918, 7_036_134_665_266_806_680),  // kv/retry-after-snapshot
    (13_716_258_902_259_122_457, 4_863_498_510_300_300_234), // kv/retry
    (6_628_278_142_523_067_513, 16_458_489_603_764_231_938), // mapreduce/standby
    (7_613_343_019_763_252_590, 3_602_403_690_135_034_245),  // raft/check-quorum
    (12_889_944_182_707_637_887, 1_865_041_829_466_108_783), // raft/election-restriction
    (4_293_435_744_185_344_828, 13_506_005_153_713_671_752), // raft/figure-8-d
    (14_264_321_078_823_301_582, 8_039_845_421_671_542_386), // raft/lost-reply
    (1_497_992_469_705_286_648, 15_114_026_776_145_627_084), // raft/one-vote-rule-off
    (7_996_377_899_612_071_596, 7_360_991_966_420_936_959),  // raft/one-way-follower
    (6_832_190_704_621_035_091, 9_281_021_988_302_474_776),  // raft/persistence
    (8_141_051_747_850_999_311, 10_853_336_321_299_310_350), // raft/rejoin
    (3_753_356_316_631_096_641, 6_466_849_984_523_854_878),  // raft/slow-network
    (6_928_099_982_902_502_973, 6_604_544_379_785_203_629),  // raft/snapshot-crash-rule-off
    (7_315_457_506_348_184_196, 13_238_383_451_755_019_305), // raft/snapshot-to-laggard
    (15_867_376_043_030_403_033, 1_936_351_712_655_786_686), // raft/snapshot
    (14_038_535_169_049_250_407, 502_967_347_892_227_056),   // raft/split-vote-rule-off
];
