// Whole runs whose verdict is about what the user brings. Most wrong ones have a sound neighbour that must pass.
#include <gmock/gmock.h>

#include <fstream>

#include "harness/cli/simulated_runs/simulated_run_testing.hpp"
#include "harness/runtime/real/path_search.hpp"
#include "harness/runtime/real/scratch_folder.hpp"
#include "reports/reports.hpp"

namespace skidpad::cli::subjects_sim_test {

using enum check::Verdict;
using ::testing::ContainsRegex;
using ::testing::HasSubstr;

std::string object(const std::string& version, const std::string& kind, const std::string& name, const std::string& rest) {
  return "- object: {apiVersion: " + version + ", kind: " + kind + ", metadata: {name: " + name + "}, " + rest + "}\n";
}

/// The beginning of `install`: a StatefulSet with claims, and its Service.
std::string db(int replicas, const std::string& container = "", const std::string& pod = "") {
  const std::string claim = "{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}";
  const std::string pods = "{metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: db, " + container + "}], " + pod + "}}";
  const std::string spec = "replicas: " + std::to_string(replicas) + ", selector: {matchLabels: {app: db}}, template: " + pods;
  return "install:\n" + object("v1", "Service", "db", "spec: {selector: {app: db}, ports: [{port: 80}]}") +
         object("apps/v1", "StatefulSet", "db", "spec: {" + spec + ", volumeClaimTemplates: [" + claim + "]}");
}

std::string web(int replicas) {
  return "workload: {deployments: [{name: web, image: echo, service: web, replicas: " + std::to_string(replicas) + "}]}\n";
}
std::string hit(const std::string& how) { return "faults: [{target: {pods: app=db, count: 1}, kind: " + how + "}]\n"; }
std::string expect_objects(const std::string& check) { return "expect: {objects: [{" + check + "}]}\n"; }

/// Two steps, between which the Service selects nothing.
std::string misdirect(const std::string& name, const std::string& when = "at: 10s", const std::string& lasting = "3m") {
  const std::string patch = ", kind: patch, object: {kind: Service, name: " + name + "}, patch: {spec: {selector: {app: ";
  return "{" + when + patch + "none}}}}, {after: " + lasting + patch + name + "}}}}";
}

struct Row {
  std::string name, scenario;
  check::Verdict verdict;
  std::string says{};
};
void PrintTo(const Row& row, std::ostream* out) { *out << row.name; }

std::vector<Row> rows() {
  const std::string one_is_ready = expect_objects("kind: Pod, selector: app=db, ready: true, count_min: 1, always: true");
  const std::string off = hit("power_off, duration: 1m"), deleted = hit("delete_pods"), frozen = hit("stop_process, duration: 2m");
  const std::string cut_off = hit("partition, duration: 20s"), limit = "expect: {downtime_max: {StatefulSet/db: ";
  const std::string broken = "faults: [{kind: break_pods, target: {pods: app=web, count: 1}, symptom: error, except: kubelet";
  const std::string slow = "readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 60}";
  const std::string rollout =
      "faults: [{kind: patch, object: {kind: sts, name: db}, patch: {spec: {template: {metadata: {labels: {a: b}}}}}}]\n";
  const std::string policy = object("networking.k8s.io/v1", "NetworkPolicy", "deny", "spec: {podSelector: {}}");
  const std::string thing =
      object("apiextensions.k8s.io/v1", "CustomResourceDefinition", "things.a.io", R"(spec: {group: a.io, scope: Namespaced,
    names: {kind: Thing, plural: things}, versions: [{name: v1, served: true, storage: true,
    schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]})") +
      object("a.io/v1", "Thing", "one", "spec: {}");
  const std::string job = object("batch/v1", "Job", "j", R"(spec: {activeDeadlineSeconds: 30, ttlSecondsAfterFinished: 0,
    template: {spec: {restartPolicy: Never, nodeSelector: {a: b}, containers: [{name: j, image: j}]}}})");
  const std::string budget =
      object("policy/v1", "PodDisruptionBudget", "db", "spec: {minAvailable: 1, selector: {matchLabels: {app: bd}}}");
  const std::string api =
      object("apiregistration.k8s.io/v1", "APIService", "v1.b.io", R"(spec: {group: b.io, version: v1, versionPriority: 1,
    groupPriorityMinimum: 1, insecureSkipTLSVerify: true, service: {namespace: default, name: db}})");
  const std::string claim_deleted =
      "faults: [{kind: delete, object: {kind: pvc, name: data-db-0}}, {kind: delete_pods, target: {pods: app=db}}]\n";
  const std::string cron =
      object("batch/v1", "CronJob", "c", R"(spec: {schedule: '* * * * *', jobTemplate: {spec: {activeDeadlineSeconds: 5,
    template: {spec: {restartPolicy: Never, nodeSelector: {a: b}, containers: [{name: j, image: j}]}}}}})");
  const std::string pinned = object("apps/v1", "DaemonSet", "d", R"(spec: {selector: {matchLabels: {app: db}},
    template: {metadata: {labels: {app: db}}, spec: {nodeSelector: {kubernetes.io/hostname: worker-1}, containers: [{name: d, image: d}]}}})");
  const std::string both_deleted =
      "faults: [{kind: delete_pods, target: {pods: '', names: [db-0]}}, {after: 9s, kind: delete, object: {kind: Pod, name: db-1}}]";
  const std::string short_off = "faults: [{kind: power_off, target: worker_with_workload, duration: 5s}, ";
  const std::string patch_service = "kind: patch, object: {kind: Service, name: db}, patch: {spec: ";
  const std::string probed = "probes: [{name: page, kind: http, service: db}]\n", named_port = "ports: [{name: admin, containerPort: 81}]";
  const auto admin_port = [&](const std::string& target, const std::string& at = "1s") {
    return "{at: " + at + ", " + patch_service + "{ports: [{name: a, port: 80}, {name: b, port: 81, targetPort: " + target + "}]}}}";
  };
  const auto target_port = [&](const std::string& port) {
    return "{after: 20s, " + patch_service + "{ports: [{port: 80, targetPort: " + port + "}]}}}";
  };
  const std::string echo_db = "install:\n" +
                              object("v1", "Service", "db", "spec: {selector: {app: db}, ports: [{port: 80, targetPort: 8080}]}") +
                              object("apps/v1", "Deployment", "db", R"(spec: {selector: {matchLabels: {app: db}},
    template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: 'skidpad/workload:1'}]}}})");
  const std::string conditions = "kind: patch, object: {kind: Thing, name: one}, patch: {status: {conditions: ";
  const std::string settings = object("v1", "ConfigMap", "settings", "data: {a: b}");
  const std::string settings_deleted =
      "faults: [{kind: delete, object: {kind: cm, name: settings}}, {after: 1s, target: {pods: app=db}, kind: ";
  const std::string mounts_settings = "nodeName: worker-1, volumes: [{name: s, configMap: {name: settings}}]";
  const auto with_settings = [&settings](std::string install) { return install.insert(install.find('\n') + 1, settings); };
  const std::string relabel = "kind: patch, object: {kind: sts, name: db}, patch: {spec: {template: {metadata: {labels: {a: b}}}}}}";
  const std::string scheduler_killed = "{after: 3s, kind: kill_process, process: kube_scheduler, target: all_control_planes}]";
  const std::string replica_set = object("apps/v1", "ReplicaSet", "r",
                                         R"(spec: {selector: {matchLabels: {app: db}},
    template: {metadata: {labels: {app: db}}, spec: {containers: [{name: r, image: r, )" +
                                             slow + "}]}}}");
  const std::string stuck_cron = object("batch/v1", "CronJob", "c", R"(spec: {schedule: '* * * * *', jobTemplate: {spec: {
    template: {spec: {restartPolicy: Never, nodeSelector: {a: b}, containers: [{name: j, image: j}]}}}}})");
  const std::string share = "deadline: 3m\nsteady_state: {probe_success: 99%}\nprobes: [{name: w, kind: http, service: web}]\n";
  const std::string claim_in_use_deleted = "faults: [{kind: delete, object: {kind: pvc, name: data-db-0}, steady: false}]\n";
  const std::string settings_changed = R"(faults: [{kind: delete_pods, target: {pods: app=db}},
    {after: 20s, kind: patch, object: {kind: cm, name: settings}, patch: {data: {a: c}}}])";
  const std::string reads_settings = slow + ", envFrom: [{configMapRef: {name: settings}}]";
  const auto spare = [](const std::string& selected) {
    return object("v1", "Service", "spare", "spec: {selector: {app: " + selected + "}, ports: [{port: 80}]}") +
           object("apps/v1", "Deployment", "spare", R"(spec: {replicas: 0, selector: {matchLabels: {app: spare}},
    template: {metadata: {labels: {app: spare}}, spec: {containers: [{name: s, image: s, envFrom: [{secretRef: {name: none}}]}]}}})");
  };
  const std::string db_deleted = "{after: 30s, kind: delete, object: {kind: StatefulSet, name: db}}, ";
  const auto switched_off_after = [](const std::string& step, const std::string& before = "") {
    const std::string scale = "kind: patch, object: {kind: StatefulSet, name: db}, patch: {spec: {replicas: ";
    const std::string other = object("apps/v1", "Deployment", "other", R"(spec: {selector: {matchLabels: {app: other}},
    template: {metadata: {labels: {app: other}}, spec: {containers: [{name: o, image: o}]}}})");
    return db(0) + other + "faults: [{" + scale + "1}}}, {after: 30s, " + scale + "0}}}, " + before + "{after: 30s, kind: patch, " + step +
           "}]";
  };
  const std::string web_port = "ports: [{name: web, containerPort: 80}], ";
  const auto scaler = [](const std::string& target) {
    const std::string reference = "scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: " + target + "}";
    return object("autoscaling/v2", "HorizontalPodAutoscaler", "db", "spec: {minReplicas: 2, maxReplicas: 3, " + reference + "}");
  };
  const auto ingress = [](const std::string& service) {
    return object("networking.k8s.io/v1", "Ingress", "in", "spec: {defaultBackend: {service: " + service + "}}");
  };
  const auto nightly = [](const std::string& source) {
    return object("batch/v1", "CronJob", "c",
                  R"(spec: {schedule: '0 0 29 2 *', jobTemplate: {spec: {template: {spec: {restartPolicy: Never,
    containers: [{name: j, image: j, env: [{name: A, valueFrom: {configMapKeyRef: {name: settings, )" +
                      source + "}}}]}]}}}}}");
  };
  const std::string thing_with_pods =
      object("a.io/v1", "Thing", "two", "spec: {template: {spec: {volumes: [{name: v, secret: {secretName: none}}]}}}");
  const std::string resolved = "expect: {guarantees: [references_resolved]}";
  const std::string keeps_one =
      object("policy/v1", "PodDisruptionBudget", "db", "spec: {minAvailable: 1, selector: {matchLabels: {app: db}}}");
  const std::string needed_one_deleted = "faults: [{kind: delete, object: {kind: cm, name: settings}}]\n";
  return {
      {"AServiceIsForNoReplicas", db(1) + spare("spare") + deleted + resolved, pass, "its workload asks for no pod"},
      {"AServiceForNoReplicasIsMisdirected",
       db(1) + spare("spare") + "faults: [{kind: patch, object: {kind: Service, name: spare}, patch: {spec: {selector: {app: b}}}}]", fail,
       "Service spare has no endpoint"},
      {"AServiceIsForNoReplicasAgain", switched_off_after("object: {kind: Service, name: db}, patch: {metadata: {labels: {a: b}}}"), pass},
      {"AServiceIsMisdirectedAfterItHadPods", switched_off_after("object: {kind: Service, name: db}, patch: {spec: {selector: {app: b}}}"),
       fail, "Service db has no endpoint"},
      {"AServiceLosesItsSelectorAfterItHadPods", switched_off_after("object: {kind: Service, name: db}, patch: {spec: {selector: null}}"),
       fail, "Service db has no endpoint"},
      {"AServiceOutlivesItsWorkload",
       switched_off_after("object: {kind: Service, name: db}, patch: {metadata: {labels: {a: b}}}", db_deleted), pass},
      {"AServiceIsMisdirectedAfterItsWorkloadIsGone",
       switched_off_after("object: {kind: Service, name: db}, patch: {spec: {selector: {app: b}}}", db_deleted), fail,
       "Service db has no endpoint"},
      {"AServiceLosesItsPortAfterItHadPods",
       switched_off_after("object: {kind: Service, name: db}, patch: {spec: {ports: [{port: 80, targetPort: htp}]}}"), fail,
       "Service db has no endpoint"},
      {"AStepGivesAProbeAPortThatIsNotThere", db(1, web_port) + R"(faults: [{kind: patch, object: {kind: sts, name: db},
    patch: {spec: {template: {spec: {containers: [{name: db, image: db, livenessProbe: {httpGet: {port: http}}}]}}}}}]
)" + resolved,
       fail, "refers to port http in the livenessProbe of container db"},
      {"AProbeNamesItsContainersPort", db(1, web_port + "readinessProbe: {httpGet: {port: web}}") + deleted + resolved, pass},
      {"AReadinessProbeNamesNoPort", db(1, web_port + "readinessProbe: {httpGet: {port: http}}") + deleted, unknown, "no port named http"},
      {"AStartupProbeNamesNoPort", db(1, web_port + "startupProbe: {tcpSocket: {port: http}}") + deleted, unknown, "no port named http"},
      {"ALivenessProbeNamesNoPort", db(1, web_port + "livenessProbe: {httpGet: {port: http}}") + deleted + resolved, fail,
       "refers to port http in the livenessProbe of container db"},
      {"AMemoryLimitHasTheWrongUnit", db(1, "resources: {limits: {memory: 128m}}") + deleted, unknown, "CreateContainerError"},
      {"AStepEmptiesTheTagOfAnImage",
       db(1) + "faults: [{kind: patch, object: {kind: sts, name: db}, patch: {spec: {template: {spec: {containers: [{name: db, image: "
               "'db:'}]}}}}}]",
       fail, "InvalidImageName"},
      {"AServiceTargetsAnotherPort", db(1, "ports: [{containerPort: 81}]") + deleted, pass, "it targets port 80"},
      {"AServiceNamesNoPort",
       db(1) + object("v1", "Service", "named", "spec: {selector: {app: db}, ports: [{port: 80, targetPort: http}]}") + deleted, unknown,
       "pod db-0 has no port named http"},
      {"ACustomResourceLacksItsPodsSecret", db(1) + thing + thing_with_pods + deleted + resolved, fail, "Thing two needs Secret none"},
      {"AServiceMissesAWorkloadWithNoReplicas", db(1) + spare("spear") + deleted, unknown, "no pod matches"},
      {"AnAutoscalerAddsThePodThatABudgetNeeds", db(1) + scaler("db") + keeps_one + deleted + "expect: {guarantees: [drains_allowed]}",
       pass},
      {"AnAutoscalerAddsAPodOnTheSameNode",
       db(1, "", "nodeName: worker-1") + scaler("db") + deleted + "expect: {guarantees: [replicas_spread]}", fail, "share a node"},
      {"AnAutoscalerHasNoTarget", db(1) + scaler("bd") + deleted + resolved, fail, "needs StatefulSet bd, which does not exist"},
      {"AnIngressHasNoBackend", db(1) + ingress("{name: bd, port: {number: 80}}") + deleted + resolved, fail, "needs Service bd"},
      {"AnIngressNamesAnotherPort", db(1) + ingress("{name: db, port: {name: http}}") + deleted + resolved, fail, "has no port http"},
      {"ACronJobLacksAKey", with_settings(db(1)) + nightly("key: b") + deleted + resolved, fail, "has no key b"},
      {"ACronJobLacksAnOptionalKey", with_settings(db(1)) + nightly("key: b, optional: true") + deleted + resolved, pass},
      {"AllReferencesResolve",
       with_settings(db(2)) + nightly("key: a") + scaler("db") + ingress("{name: db, port: {number: 80}}") + deleted + resolved, pass},
      {"ARunningPodLosesWhatItsSuccessorNeeds",
       with_settings(db(1, "envFrom: [{configMapRef: {name: settings}}]")) + needed_one_deleted + resolved, fail,
       "needs ConfigMap settings"},
      {"AStepChangesTheSettingsOfWhatIsDown", with_settings(db(1, reads_settings)) + settings_changed, unknown, "may or may not explain"},
      {"AStepChangesOtherSettings", with_settings(db(1, slow)) + settings_changed, pass},
      {"AFaultFollowsAStepsOutage", db(1, slow) + "faults: [{" + relabel + ", " + scheduler_killed, unknown, "may or may not explain"},
      {"AStepChangesWhatIsStillDown",
       db(1, slow) + "faults: [{kind: delete_pods, target: {pods: app=db}}, {after: 30s, kind: delete, object: {kind: Pod, name: db-0}}]",
       unknown, "may or may not explain"},
      {"AReplicaSetIsOverItsLimit", "install:\n" + replica_set + deleted + "expect: {downtime_max: {ReplicaSet/r: 10s}}", fail,
       "ReplicaSet r was down"},
      {"ASubjectsLimitCountsItsProbe", web(1) + broken + ", duration: 30s}]\nexpect: {downtime_max: {Service/web: 5s}}", fail,
       "Service web was down"},
      {"AShareOfProbesIsMissedForGood", web(1) + share + broken + ", down_for: 40s, up_for: 8s}]", fail},
      {"AShareOfProbesIsRegained", web(1) + share + broken + ", duration: 40s}]", pass},
      {"ACronJobCannotStart", db(1) + stuck_cron + frozen, unknown, "CronJob c has a Job whose pod is still Pending"},
      {"AClaimIsBeingDeleted", db(1) + claim_in_use_deleted + "expect: {guarantees: [objects_preserved]}", fail, "data-db-0"},
      {"NoFaultReachesALimit",
       db(1, "", "nodeName: worker-1") + "faults: [{kind: kill_process, process: kube_scheduler, target: all_control_planes}]\n" + limit +
           "1s}}",
       pass, "no fault hit its pods"},
      {"AResourceLosesItsCondition",
       db(1) + thing + "faults: [{" + conditions + "[{type: Ready, status: 'True'}]}}}, {after: 5s, " + conditions + "[]}}}]", unknown,
       "no longer says"},
      {"ARestartNeedsADeletedConfigMap",
       with_settings(db(1, "envFrom: [{configMapRef: {name: settings}}]")) + settings_deleted + "kill_process}]", fail, "not found"},
      {"ANewPodMountsADeletedConfigMap",
       with_settings(db(1, "volumeMounts: [{name: s, mountPath: /s}]", mounts_settings)) + settings_deleted + "delete_pods}]", fail,
       "not found"},
      {"AStepTakesAServiceSoonAfterAFault", web(2) + short_off + misdirect("web", "at: 30s", "20s") + "]", fail,
       "probe web was not answered"},
      {"AStepTakesAProbeSoonAfterAFault", echo_db + probed + short_off + target_port("81") + ", " + target_port("8080") + "]", fail,
       "probe page failed"},
      {"AHarmlessStepFollowsAFault", echo_db + probed + short_off + "{after: 20s, " + patch_service + "{sessionAffinity: ClientIP}}}]",
       pass},
      {"AProbeShowsTheAnswer", echo_db + "probes: [{name: page, kind: http, service: db, contains: nonsense}]\n" + deleted, unknown,
       "\"nonsense\": "},
      {"OnePortOfTwoIsLost", db(1, named_port) + "faults: [" + admin_port("admin") + ", " + admin_port("amdin", "10s") + "]", fail,
       "has the port amdin"},
      {"OnePortOfTwoNeverWorks", db(1) + "faults: [" + admin_port("admin") + "]", pass, "its port 81 never had an endpoint"},
      {"ASelectorIsRemoved", db(1) + "faults: [{" + patch_service + "{selector: null}}}]", unknown, "selector was removed"},
      {"NothingReplacesANode", db(1) + "faults: [{kind: destroy_machine, target: worker_with_workload}]", fail,
       "StatefulSet db did not recover"},
      {"ACronJobKeepsFailing", db(1) + cron + off, fail, "CronJob c did not recover"},
      {"ADaemonSetLosesItsOnlyNode", "install:\n" + pinned + hit("destroy_machine"), fail, "DaemonSet d did not recover"},
      {"AStepTakesWhatAFaultLeft", db(2, slow) + both_deleted, fail, "StatefulSet db was down"},
      {"OnePodOfManyKeepsFailing", web(20) + broken + "}]", fail, "probe web keeps failing"},
      {"APodFlaps", web(1) + broken + ", down_for: 10s, up_for: 20s}]", fail},
      {"APodFailsForATime", web(6) + broken + ", duration: 30s}]", pass},
      {"AnOutageAfterAReplacement",
       web(2) + "faults: [{kind: destroy_machine, target: worker_with_workload}, " + misdirect("web", "when: recovered, at: 3m") + "]",
       fail, "no_outage"},
      {"AnOutageBesideASlightDelay",
       web(2) + "faults: [{kind: packet_delay, target: one_worker, delay: 1ms, duration: 5m}, " + misdirect("web") + "]", fail,
       "no_outage"},
      {"AllPacketsAreLost", "faults: [{kind: packet_loss, target: one_worker, chance: 100%, duration: 3m}]", pass},
      {"AServiceIsMisdirected", db(1) + "faults: [" + misdirect("db") + "]", fail, "Service db was down"},
      {"ARolloutTakesTheOnlyPod", db(1, slow) + rollout, fail, "StatefulSet db was down"},
      {"ARolloutKeepsItsLimit", db(1, slow) + rollout + limit + "70s}}", pass},
      {"AnOutageIsOverItsLimit", db(1) + off + limit + "55s}}", fail, "allowed 55 s"},
      {"ALimitIsUnobserved", db(1) + cut_off + limit + "10s}}", unknown, "unobserved for 2"},
      {"ALimitNamesNothing", db(1) + deleted + "expect: {gap_max: {StatefulSet/bd: 1m}}", unknown, "no subject StatefulSet/bd"},
      {"TheOnlyPodIsFrozen", db(1) + frozen + one_is_ready, fail, "frozen by"},
      {"OnePodOfTwoIsFrozen", db(2) + frozen + one_is_ready, pass},
      {"TheOnlyPodIsKilled", db(1) + hit("kill_process") + expect_objects("kind: sts, name: db, always: true"), fail},
      {"TheOnlyPodIsCutOff", db(1) + cut_off + one_is_ready, unknown, "kubelet cannot update"},
      {"AFreezeOutlastsTheLimit", db(1) + frozen + "expect: {recovered_within: 1m}", fail, "did not recover within"},
      {"ALivenessProbeEndsAFreeze",
       db(1, "livenessProbe: {tcpSocket: {port: 80}}", "terminationGracePeriodSeconds: 1") + frozen + limit + "1m}}", pass},
      {"TheWorkloadIsWhatWasInstalled",
       db(1) + "faults: [{kind: kill_process, process: workload, target: worker_with_workload}]\n" + one_is_ready, fail, "stopped by"},
      {"PodsReadyCountsInstalledPods", db(3) + deleted + "steady_state: {pods_ready: all}", pass},
      {"StopWhenCountsInstalledPods", db(1) + off + "stop_when: {pods_ready_below: 1}", fail, "0 of 1 pods"},
      {"AClaimIsReplaced", db(1) + claim_deleted + "expect: {guarantees: [objects_preserved]}", fail, "data-db-0"},
      {"AClaimIsKept", db(1) + deleted + "expect: {guarantees: [objects_preserved]}", pass},
      {"NobodyWroteItsData", db(1) + deleted + "expect: {guarantees: [no_acknowledged_write_lost]}", unknown, "no client wrote"},
      {"NothingRuns", db(0) + "faults: [{kind: power_off, target: one_worker, duration: 5s}]", unknown, "asked for no pod"},
      {"ASelectorNeverMatches", db(1) + deleted + expect_objects("kind: Pod, selector: app=bd, count: 0"), unknown, "never matched"},
      {"ASelectorMayMatchNothing", db(1) + deleted + expect_objects("kind: Pod, selector: app=bd, count: 0, may_match_nothing: true"),
       pass},
      {"AConditionNeverAppears", db(1) + deleted + expect_objects("kind: Pod, condition: Redy=False, count: 0"), unknown, "condition Redy"},
      {"ABudgetSelectsNothing", db(2) + budget + deleted + "expect: {guarantees: [disruption_budget_kept]}", unknown, "never selected"},
      {"OneOfTwoNamesIsWrong", db(2) + "faults: [{kind: delete_pods, target: {pods: '', names: [db-0, bd-1]}}]", unknown, "no such Pod"},
      {"AResourceHasNoStatus", db(1) + thing + deleted + expect_objects("kind: Thing, ready: true"), unknown, "never had a status"},
      {"AResourceSaysFailed", db(1) + thing + "faults: [{kind: patch, object: {kind: Thing, name: one}, patch: {status: {phase: Failed}}}]",
       fail, "phase Failed"},
      {"AJobFails", db(1) + job + "  wait: false\n" + off, fail, "Job j did not recover"},
      {"NobodySetsAReadinessGate", db(1, "", "readinessGates: [{conditionType: a.io/b}]") + deleted, unknown, "readiness gate"},
      {"UsualHostPathsExist",
       db(1, "volumeMounts: [{name: l, mountPath: /l}]", "volumes: [{name: l, hostPath: {path: /etc/machine-id, type: File}}]") + deleted,
       pass},
      {"AStandInServesAnApi", db(1) + api + deleted, pass, "untested APIService v1.b.io"},
      {"ANetworkPolicyIsInstalled", db(1) + policy + deleted, pass, "untested NetworkPolicy"},
      {"AStepAppliesANetworkPolicy", db(1) + "faults:\n" + policy + "  kind: apply", not_applicable, "NetworkPolicy"},
  };
}

history::RunRecord record_of(const std::string& text) {
  const runtime::ScratchFolder folder;
  std::ofstream(folder.path() + "/s.yaml") << "topology: {control_plane: 1, workers: 3}\nimages: {'*': stand_in}\n" + text + "\n";
  return history::decode_run(run(scenario::load_scenario(folder.path() + "/s.yaml"), 1).texts, "s");
}

class SubjectVerdict : public ::testing::TestWithParam<Row> {};

TEST_P(SubjectVerdict, IsRightAndSaysWhy) {
  const history::RunRecord record = record_of(GetParam().scenario);
  const check::Judgement judgement = check::judge(record);
  const std::string output = reports::terminal_table(record, judgement, {}, reports::Colour::none, 1000);
  EXPECT_EQ(check::name(judgement.verdict), check::name(GetParam().verdict)) << output;
  EXPECT_THAT(output, HasSubstr(GetParam().says));
  EXPECT_EQ(output.find("PASS") != std::string::npos, judgement.verdict == pass);
}

INSTANTIATE_TEST_SUITE_P(Table, SubjectVerdict, ::testing::ValuesIn(rows()), ::testing::PrintToStringParamName());

TEST(SubjectTable, ShowsAnOutageThatHasNoLimitInEveryReport) {
  const history::RunRecord record = record_of(db(1) + hit("power_off, duration: 1m"));
  const check::Judgement judgement = check::judge(record);
  const std::string terminal = reports::terminal_table(record, judgement, {}, reports::Colour::none);
  EXPECT_THAT(judgement.summary, HasSubstr("StatefulSet db was down 6"));
  EXPECT_THAT(terminal, ::testing::EndsWith("\nPASS\n"));
  for (const std::string& report : {terminal, reports::junit_xml(record, judgement, {}), reports::report_html(record, judgement, {})}) {
    EXPECT_THAT(
        report,
        ContainsRegex(
            R"(StatefulSet db[ </td>]+0 of 1[ </td>]+6[0-9.]+ s[ </td>]+after 6[0-9.]+ s[ </td>]+status \(stand-in\); no limit set)"));
  }
  const Json row = Json::parse(reports::result_json(record, judgement, {}))["subjects"][0];
  EXPECT_EQ(row["subject"], "StatefulSet/default/db");
  EXPECT_NEAR(row["down_seconds"].get<double>(), 65, 5);
}

TEST(SubjectTable, NamesWhatKeepsFailingWhenTheRunGivesUpOnAnother) {
  const auto has_web_failed = [](const std::string& how) {
    const std::string broken = "{kind: break_pods, target: {pods: app=web, count: 1}, symptom: error, except: kubelet" + how + "}";
    const std::string never_ready =
        "{kind: patch, object: {kind: sts, name: db}, patch: {spec: {template: {spec: {nodeSelector: {a: b}}}}}}";
    const check::Judgement judgement =
        check::judge(record_of(db(1) + web(20) + "deadline: 3m\nfaults: [" + never_ready + ", " + broken + "]"));
    EXPECT_EQ(judgement.verdict, fail);
    const auto row = std::ranges::find(judgement.subjects, "Deployment/default/web", &check::SubjectResult::id);
    return row != judgement.subjects.end() && row->has_failed && !row->is_healthy;
  };
  EXPECT_TRUE(has_web_failed(""));
  EXPECT_FALSE(has_web_failed(", duration: 1m"));
}

TEST(PacketLoss, ExplainsASilentNodeFrom30Percent) {
  for (const int percent : {1, 2, 29, 30}) {
    const std::string fault = "faults: [{kind: packet_loss, target: one_worker, duration: 1s, chance: " + std::to_string(percent) + "%}]";
    const history::Effects effects = history::fault_intervals(record_of(db(1) + fault).events).at(0).effects;
    EXPECT_EQ(effects.has(history::Effect::node_silent), percent == 30);
    EXPECT_EQ(effects.has(history::Effect::barely_felt), percent == 1);
  }
}

TEST(ChartHooks, RunInEachOfTheirPhasesAndFollowTheirDeletePolicy) {
  if (runtime::find_on_path("helm").empty()) GTEST_SKIP() << "helm is not installed";
  const auto hook = [](const std::string& kind, const std::string& name, const std::string& phases, const std::string& policy) {
    const std::string annotations = "{helm.sh/hook: '" + phases + "', helm.sh/hook-delete-policy: " + policy + "}";
    const std::string spec =
        "spec: {template: {spec: {restartPolicy: Never, serviceAccountName: hooks, containers: [{name: j, image: j}]}}}\n";
    const std::string head = "---\nkind: " + kind + "\nmetadata: {name: " + name + ", annotations: " + annotations + "}\n";
    return head + (kind == "Job" ? "apiVersion: batch/v1\n" + spec : "apiVersion: v1\n");
  };
  const runtime::ScratchFolder chart;
  std::filesystem::create_directory(chart.path() + "/templates");
  std::ofstream(chart.path() + "/Chart.yaml") << "{apiVersion: v2, name: shop, version: 1.0.0}";
  std::ofstream(chart.path() + "/templates/hooks.yaml")
      << hook("ServiceAccount", "hooks", "pre-install,post-install", "hook-succeeded")
      << hook("Job", "first", "pre-install", "hook-succeeded") << hook("Job", "kept", "pre-install,post-install", "before-hook-creation");
  const std::string left = "kind: Job, count: 1}, {kind: Job, name: kept}, {kind: ServiceAccount, namespace: default, count: 1";
  const check::Judgement judgement =
      check::judge(record_of(db(1) + "- helm: " + chart.path() + "\n" + hit("delete_pods") + expect_objects(left)));
  EXPECT_EQ(judgement.verdict, pass) << reasons(judgement);
}

}  // namespace skidpad::cli::subjects_sim_test
