/// @file formats.hpp
/// The keys of a policy, the fields of a signed verdict and the names of refusals, for the reference. The policy reader accepts exactly
/// these keys.
#pragma once

#include "harness/runtime/format_table.hpp"
#include "harness/scenario/named_scenarios.hpp"

namespace skidpad::gate {

inline constexpr std::size_t template_file_count_max = 10'000;

inline runtime::FormatTable policy_format() {
  return {.title = "Policy",
          .about = "What `skidpad gate` requires of a template. A key that applies to no run is an error.",
          .column = "Key",
          .rows = {
              {"scenarios",
               "required: names, groups such as `conformance`, or files relative to the policy. `{name: ..., sha256: ...}` pins the "
               "contents of a file"},
              {scenario::controller_tests_key, scenario::controller_tests_about},
              {"drivers", "required: `sim`, `process`, `kind` or `remote`. Each scenario must pass on each driver, release and seed"},
              {"topologies", "each must be the topology of some run on each driver"},
              {"releases", "Kubernetes releases; `template` stands for the template's own, which is the default"},
              {"seeds", "numbers, or ranges such as `1-20`; 1 when absent"},
              {"profile",
               "timers: `kubernetes`, `fast`, `eased` or `kind`; the scenario's or the driver's when absent. Clusters of `kind` and "
               "`remote` keep their own"},
              {"binaries",
               "components, such as `kube-apiserver`, that must be the release's real binaries on driver `process`. Otherwise skidpad's "
               "own count, which behave the same for every release"},
              {"guarantees", "each must have been judged on each driver. All other guarantees of a run must hold as well"},
              {"recovery_max",
               "longest recovery time, for all scenarios or as a map by scenario, in addition to their own limits. A scenario's entry "
               "overrides its group's. On each driver, some run of each entry must have a recovery to measure"},
              {"run_age_max", "maximum age of a run at the time of the verdict, such as `7d`"},
              {"valid_for", "how long the verdict is valid; 90 days when absent"},
              {"runs_signed_by",
               "public keys, one of which must have signed each run. Without this key, anyone can alter a run and remove its signature"},
              {"answers",
               "up to 100 named sets of answers, such as `{defaults: {}, separated: {CONSTRAINT_TYPE: required}}`. Each run on `sim` and "
               "`process` is required with each set; the template's defaults when absent"},
              {"upgrades",
               "`true` requires the scenario `template-upgrade`, there and back, from each older version of the catalog that "
               "`upgrade_from` allows, on `sim` and `process`. Naming that scenario does the same. For a chart, it requires an upgrade "
               "from a published version. Without any such version, there is not enough evidence"},
              {"survives_loss_of",
               "`kube-apiserver`, `etcd` or both: the template needs 2 API servers or 3 members, and must pass `one-api-server-lost` or "
               "`etcd-member-loss`"},
              {"redundancy",
               "for a chart: `true` fails a workload that is down while one pod or node is lost or drained, or during an upgrade. "
               "Otherwise that is a warning"},
              {"exceptions", "a list; see the next table"},
          }};
}

inline runtime::FormatTable exception_format() {
  return {.title = "Exceptions in a policy",
          .about = "A verdict expires with the first exception that it needed.",
          .column = "Key",
          .rows = {
              {"scenario", "required: named as in `scenarios`"},
              {"guarantee", "required: the guarantee that may fail, or `recovery_max`"},
              {"driver", "only on this driver"},
              {"release", "only with this release"},
              {"reason", "required: why it may fail"},
              {"owner", "required: who is responsible"},
              {"until", "required: the last day on which it applies, such as `2027-01-31`"},
          }};
}

inline runtime::FormatTable statement_format() {
  return {
      .title = "Signed verdict",
      .about =
          "A [DSSE](https://github.com/secure-systems-lab/dsse) envelope around an [in-toto "
          "statement](https://github.com/in-toto/attestation), signed with an ed25519 or ECDSA P-256 key. Only a pass is signed. A catalog "
          "holds it as `verdict.dsse.json`; a withdrawn version also has `withdrawn.json`, with `reason`, `date` and a signed `envelope`.",
      .rows = {
          {"_type, predicateType", "an in-toto statement v1 with the test result predicate v0.1"},
          {"subject",
           "the template's `name` and `digest`. Both `dirHash` and `sha256` are the SHA-256 of the sorted `sha256sum` listing of its "
           "files. For a chart, `sha256` is that of its package"},
          {"predicate",
           "`result` is `PASSED`, or `WARNED` if an exception was needed; `configuration` has the `name` and `digest` (`sha256`) of the "
           "policy; `passedTests` and `warnedTests` name the runs, and `failedTests` is empty; for `skidpad.*`, see the next table"},
      }};
}

inline runtime::FormatTable statement_details_format() {
  return {
      .title = "predicate.skidpad in a signed verdict",
      .rows = {
          {"version", "the version of skidpad that signed it"},
          {"judgedAt, expires", "times in UTC"},
          {"runs", "the `name` and `digest` of each run; `dirHash` covers run.json, trace.jsonl, history.jsonl and metrics.jsonl"},
          {"restsOn",
           "for each kind of run: the number of `runs`, `driver`, `simulated`, `release`, the real `binaries`, `upgrade` if they began "
           "with an earlier version, `releaseAlone` if they left out the template's services, and `signature`: `verified` with a key of "
           "the policy, `unchecked` if the policy has none, or `none`"},
          {"templateRelease", "the template's Kubernetes release"},
          {"leftOut", "scenarios of a group that do not apply to the policy's drivers or releases, or to the template"},
          {"templateRun, releaseAlone",
           "whether a cluster was made from the template, and if not, why. A verdict without these fields rests on the release alone"},
          {"answers", "the policy's sets of answers by name, with `secret-withheld` for each secret"},
          {"upgradesFrom", "the digest of each version from which a cluster upgraded, and to which it went back"},
          {"chart",
           "for a chart: its `name` and `version`, the table as `trials` and `rows` (`subject`, `cells`), its `warnings`, what is "
           "`untested`, and in `upgradesFrom` the `dirHash` of each earlier version"},
          {"untested",
           "the `service`, `field` and `reason` of everything that no run applied; `answers` names the sets if that is so only with some"},
      }};
}

inline runtime::FormatTable refusal_format() {
  return {.title = "Refusals",
          .about = "Why `gate`, `verify` or `publish` rejects a run or a verdict. Scripts can rely on these names.",
          .column = "Name",
          .rows = {
              {"altered_record", "a recorded file was changed, added or removed after the run was signed"},
              {"unreadable_record, envelope_unreadable", "the file is malformed or ambiguous"},
              {"repeated_key", "a JSON object has the same key twice"},
              {"link_outside", "a recorded file is a symbolic link"},
              {"too_old, future_date", "the run is older than the policy allows, or a date is in the future or after the verdict"},
              {"no_template, other_template", "it was made for no template or chart, or for one with other files"},
              {"removed_run", "the log of a night names a failed run that is gone"},
              {"same_record", "the run is a copy of another one"},
              {"other_driver, other_release, other_seed", "the policy does not ask for this run"},
              {"stand_in, other_build",
               "skidpad's own components, or binaries of another release, ran where the policy requires the release's"},
              {"other_timers, other_topology, other_scenario",
               "the timers, the cluster, the scenario file, or files that it names and that the gate can read differ from those required"},
              {"weaker_expectations, missing_faults", "the recorded expectations or faults are not those of the scenario"},
              {"unsigned_run, signature_missing", "the run or the verdict is not signed"},
              {"foreign_key, signature_wrong", "it was signed with another key, or altered afterwards"},
              {"expired_exception", "the exception that the run needs has ended"},
              {"template_mistake", "`skidpad catalog check` finds an error in the template"},
              {"cannot_start", "no node can start a container of the chart, whatever its image holds"},
              {"references_resolved", "a probe or a hook in the chart names a port that its container does not declare"},
              {"refused_flag",
               "the release of the template, or of a component's image, lacks the flag, or refuses its value or the way in which the "
               "command is written, or its timers contradict each other"},
              {"health_check", "the template has a health check that can never succeed or is invalid"},
              {"scale",
               "a component has a scale of 0, the template lacks just one of kube-apiserver, kube-controller-manager, kube-scheduler and "
               "kubelet, or a service's affinities allow no host"},
              {"wrong_image", "a component runs from the image of another one, or its release does not work with the API server's"},
              {"misspelled_key", "a service has a key that is nearly one that skidpad reads, such as `helth_check`"},
              {"etcd_strategy", "etcd's health check has the strategy `recreate`, which is the default"},
              {"etcd_quorum", "the quorum of etcd's health check is below a majority of its largest scale"},
              {"loss_not_survived",
               "the template has one API server or fewer than three etcd members, and the policy or one of its scenarios takes one away"},
              {"template_not_run", "the run's cluster was not made from the template, or differs from what the template describes"},
              {"other_answers, other_upgrade", "the policy does not ask for the run's answers, or for an upgrade from that version"},
              {"missing_version", "the catalog lacks a version from which the verdict's runs upgraded"},
              {"untested_upgrade",
               "`publish` finds a version in the catalog from which the policy requires an upgrade, and the verdict has none"},
              {"coverage_differs", "the verdict claims that more of the template was tested than its runs show"},
              {"other_policy", "the verdict was given under another policy"},
              {"payload_type, statement_kind", "the signed file is not a verdict"},
              {"missing_result", "runs were removed or replaced after signing"},
              {"verdict_differs", "judging the runs again gives another verdict"},
              {"basis_differs", "the verdict claims drivers, releases, binaries or signatures that its runs do not have"},
              {"not_repeatable", "`--repeat` gave a different record"},
              {"expired, expiry_too_late", "the verdict has expired, or claims to be valid for longer than the policy allows"},
              {"withdrawn", "these files were withdrawn, in this or another template"},
              {"replayed", "a newer verdict is already published"},
              {"version_taken", "this version, or an equivalent one, is published with other files"},
          }};
}

}  // namespace skidpad::gate
