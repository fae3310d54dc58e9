//! Recognises the texts that example jobs had in earlier releases.
//!
//! A task names an example, but a student's run holds its text. If the example has changed since, the task is
//! played with the text from that run, so that the run keeps its verdict. Only a released text is taken.

use super::job::example_with_code;
use super::{Directive, Scenario, Statement};
use crate::base::bytes::{Bytes, Hash};
use crate::base::sort;
use crate::cluster::Act;
use crate::cluster::monitor::Monitor;
use crate::protocols::mapreduce::{Module, Program};
use crate::sim::timeline::SavedRun;
use alloc::collections::BTreeMap;

/// The hash of each released text that its example no longer has.
const RELEASED: &[(&str, Hash)] = &[
    // Releases 1.1.0 to 1.5.0.
    ("average-length", Hash(0xe5fc_a1d8_660b_45cf)),
    ("breadth-first-search", Hash(0xb0af_972b_b287_207f)),
    ("distinct", Hash(0x83d7_74db_f050_6b7f)),
    ("filter", Hash(0x8058_2d5c_f484_fc8d)),
    ("join", Hash(0x3960_7891_aaf2_b80a)),
    ("k-means", Hash(0x54af_4358_7ae6_d995)),
    ("matrix-product", Hash(0x3fac_faf5_8c6d_1327)),
    ("mean", Hash(0xf13c_7b1f_098d_3758)),
    ("mutual-friends", Hash(0x8af7_7ad2_732e_6a56)),
    ("pagerank", Hash(0xf8bc_cd34_cfba_98c9)),
    ("pairs", Hash(0xfde5_a29d_ed52_f7a3)),
    ("sales-by-product", Hash(0xafad_3940_b8c1_5e87)),
    ("secondary-sort", Hash(0x8891_d3d1_cb4e_b03a)),
    ("stop-words", Hash(0xb0c6_ca6f_b4bc_427c)),
    ("stripes", Hash(0xac26_0421_074e_694e)),
    ("tf-idf", Hash(0x95c9_928e_c83c_c59c)),
    ("top-k", Hash(0xb761_cbf6_3db1_d8fe)),
];

/// Earlier texts, by the names of their examples.
#[derive(Default, PartialEq)]
pub(super) struct EarlierExamples(BTreeMap<&'static str, Bytes>);

impl EarlierExamples {
    /// Finds the earlier texts that a run submits.
    pub(super) fn of(run: &SavedRun<Monitor>) -> EarlierExamples {
        let modules = run.acts.iter().filter_map(|recorded| match &recorded.act {
            Act::Submit { job } => job.spec().app.module(),
            _ => None,
        });
        let named = modules.filter_map(|Module { code, .. }| {
            let &(name, _) = RELEASED.iter().find(|&&(_, hash)| hash == code.hash())?;
            Some((name, code.clone()))
        });
        EarlierExamples(sort::inserted(named))
    }

    /// Returns the scenario with these texts in place of those of today.
    pub(super) fn put_into(&self, scenario: &Scenario) -> Scenario {
        let mut scenario = scenario.clone();
        for line in &mut scenario.lines {
            if let Directive::Do(Statement::Submit(spec)) = &mut line.directive
                && let Some(earlier) = self.version_of(&spec.app)
            {
                spec.app = earlier;
            }
        }
        scenario
    }

    fn version_of(&self, program: &Program) -> Option<Program> {
        let mut module = program.module()?.clone();
        let name = example_with_code(&module.code.text())?;
        module.code = self.0.get(name)?.clone();
        Some(module.into())
    }
}
