//! The tasks of our lessons that have changed since a release.
//!
//! A solution carries the task that it was made for. If that is a released version of the lesson, the solution is
//! checked against it, and so keeps its verdict. A test prints the rows whenever a lesson's task changes.

/// The [fingerprint](super::Homework::fingerprint) of each such task as it was released, and as it is today.
pub(super) const RELEASED_TASKS: &[(u64, u64)] = &[
    (0xc1db_83e0_b64f_5657, 0x5e19_3554_e48f_7882), // challenges/backup-wins
    (0xb071_647b_c5e9_fa7d, 0xf861_c2ca_6e7d_fff2), // challenges/each-worker-once
    (0xf844_090f_53c0_7522, 0xc9e0_1615_8016_7f5f), // challenges/grow-and-survive
    (0x5593_8b31_3f78_8aab, 0x1670_57b3_e1ac_bdf3), // challenges/lost-entry
    (0xe1f3_842b_3c85_5767, 0x5747_1360_e9b3_da4a), // challenges/one-line
    (0xab4e_7701_81ab_5345, 0x2db9_9122_6144_2a81), // challenges/useless-leader
    (0x2370_9311_0807_4aa4, 0xc5e0_62f8_5db0_12b3), // kv/place-taken
    (0x6458_87a8_a34f_a24e, 0x61a5_5f32_f30a_3f98), // kv/retry-after-snapshot
    (0xbe59_f0cc_bc71_c119, 0x437e_9e20_9017_43ca), // kv/retry
    (0x5bfc_5fda_3d92_cc79, 0xe468_4d18_03d3_9f02), // mapreduce/standby
    (0x69a8_0723_a630_3d6e, 0x31fe_4f11_e00e_1985), // raft/check-quorum
    (0xb2e2_47f0_b8e6_ce7f, 0x19e1_f5a9_9892_736f), // raft/election-restriction
    (0x3b95_590f_ce21_e33c, 0xbb6e_f821_21b2_ce48), // raft/figure-8-d
    (0xc5f5_0c72_1161_31ce, 0x6f93_44d0_67c8_6e72), // raft/lost-reply
    (0x14c9_f036_e8fe_63f8, 0xd1bf_cf46_7de7_07cc), // raft/one-vote-rule-off
    (0x6ef8_d755_4429_66ac, 0x6627_7f31_7906_28ff), // raft/one-way-follower
    (0x5ed0_d13f_52a9_9e53, 0x80cc_d053_4d5b_ce18), // raft/persistence
    (0x70fa_d36e_78bb_560f, 0x969e_cbe1_7ae3_e70e), // raft/rejoin
    (0x3416_99af_1043_dd41, 0x59be_ddcc_4f48_e41e), // raft/slow-network
    (0x6025_8e3a_514b_263d, 0x5ba8_0e1e_fc66_4fad), // raft/snapshot-crash-rule-off
    (0x6585_b9d7_d359_3284, 0xb7b8_2f9c_0244_7c29), // raft/snapshot-to-laggard
    (0xdc34_3e71_325e_d7d9, 0x1adf_4d9f_9911_42be), // raft/snapshot
    (0xc2d2_e55b_5e02_4a67, 0x06fa_e623_58bc_8bf0), // raft/split-vote-rule-off
];
