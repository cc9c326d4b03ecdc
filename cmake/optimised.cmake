# What a simulated cluster spends its time in, as `perf` shows it, and what judges long histories. Only this is optimised: the rest compiles in a
# third of the time without, and a run takes no longer for it.
set(optimised
  harness/runtime/
  harness/client/
  harness/calls/
  harness/history/
  harness/machines/machine_provider
  harness/driver/sim/sim_backend
  harness/driver/sim/sim_driver
  harness/workload/etcd_registers
  harness/workload/metrics_text
  harness/workload/register_traffic
  harness/workload/scraper
  harness/suites/etcd_operator/watchers/backup_watch
  harness/suites/self_hosting/watchers/checkpoint_files
  harness/suites/self_hosting/watchers/checkpoint_watch
  harness/scenario/running/cluster_view
  harness/suites/self_hosting/watchers/control_plane_watch
  harness/scenario/controller_call
  harness/suites/etcd_operator/watchers/managed_etcd
  harness/scenario/running/mishap_schedule
  harness/suites/self_hosting/watchers/pivot_watch
  harness/scenario/running/steady_state_watch
  harness/scenario/triggers
  harness/check/
  harness/operators/baseline/
  harness/suites/core/judges/
  harness/suites/node_healing/judges/
  harness/suites/etcd_operator/judges/
  harness/suites/upgrades/judges/
  harness/suites/self_hosting/judges/
  harness/explore/step_fault_guide
  harness/explore/call_survey
  harness/explore/mishap_guide
  harness/explore/moments
  harness/explore/real/own_memory
  harness/explore/real/experiment_process
  harness/gate/evidence
  harness/gate/judged_before
  harness/trend/change
  fakes/etcd/
  fakes/kube_apiserver/storage/
  fakes/kube_apiserver/access/authenticator
  fakes/kube_apiserver/access/authorizer
  fakes/kube_apiserver/access/bootstrap_policy
  fakes/kube_apiserver/access/node_authorizer
  fakes/kube_apiserver/api/conversion
  fakes/kube_apiserver/api/defaults
  fakes/kube_apiserver/api/gated_fields
  fakes/kube_apiserver/api/managed_fields
  fakes/kube_apiserver/api/patch
  fakes/kube_apiserver/api/quantity
  fakes/kube_apiserver/api/resource_table
  fakes/kube_apiserver/api/schema
  fakes/kube_apiserver/api/selector
  fakes/kube_apiserver/api/strategy
  fakes/kube_apiserver/api/utf8
  fakes/kube_apiserver/api/validation
  fakes/kube_apiserver/crd/structural_schema
  fakes/kube_apiserver/server/admission
  fakes/kube_apiserver/server/aggregation
  fakes/kube_apiserver/server/answers
  fakes/kube_apiserver/server/api_server
  fakes/kube_apiserver/server/deletion
  fakes/kube_apiserver/server/deprecated_apis
  fakes/kube_apiserver/server/discovery
  fakes/kube_apiserver/server/field_owners
  fakes/kube_apiserver/server/flow_control
  fakes/kube_apiserver/server/identity
  fakes/kube_apiserver/server/impersonation
  fakes/kube_apiserver/server/kubernetes_service
  fakes/kube_apiserver/server/list_options
  fakes/kube_apiserver/server/lists
  fakes/kube_apiserver/server/metrics
  fakes/kube_apiserver/server/node_restriction
  fakes/kube_apiserver/server/object_requests
  fakes/kube_apiserver/server/object_writer
  fakes/kube_apiserver/server/paths
  fakes/kube_apiserver/server/permission
  fakes/kube_apiserver/server/request
  fakes/kube_apiserver/server/request_body
  fakes/kube_apiserver/server/request_info
  fakes/kube_apiserver/server/selection
  fakes/kube_apiserver/server/subresources
  fakes/kube_apiserver/server/system_objects
  fakes/kube_apiserver/server/wrong_answers
  fakes/kube_controller_manager/daemon_set
  fakes/kube_controller_manager/deployment
  fakes/kube_controller_manager/garbage_collector
  fakes/kube_controller_manager/node_health
  fakes/kube_controller_manager/node_lifecycle
  fakes/kube_controller_manager/replica_set
  fakes/kube_proxy/connections
  fakes/kube_proxy/endpoint_chooser
  fakes/kube_proxy/forwarder
  fakes/kube_proxy/service_port
  fakes/kube_scheduler/cluster_state
  fakes/kube_scheduler/filters
  fakes/kube_scheduler/scores
  fakes/kubelet/container_logs
  fakes/kubelet/kubelet
  fakes/kubelet/kubelet_server
  fakes/kubelet/mirror_pods
  fakes/kubelet/node_agent
  fakes/kubelet/pod
  fakes/kubelet/pod_containers
  fakes/kubelet/pod_status
  fakes/kubelet/prober
  fakes/kubelet/referenced_objects
  fakes/kubelet/status_manager
  fakes/kubelet/volumes
  fakes/object_store/object_store
  controllers/checkpointer/checkpoint_store
  controllers/checkpointer/checkpointer
  controllers/checkpointer/node_runtime
  controllers/checkpointer/observer
  controllers/etcd_operator/backup_controller
  controllers/etcd_operator/cluster_controller
  controllers/etcd_operator/cluster_memory
  controllers/etcd_operator/member_contacts
  controllers/etcd_operator/model
  controllers/etcd_operator/observation
  controllers/etcd_operator/observer
  controllers/version_operator/cluster_version
  controllers/version_operator/component_pod
  controllers/version_operator/operator
  controllers/version_operator/version
  controllers/version_operator/workload_exchange)

# skidpad_split_optimised(SOURCE...): those to optimise in `hot`, the others in `cold`. A path that ends with / is a folder.
function(skidpad_split_optimised)
  set(hot "")
  set(cold "")
  foreach(source ${ARGN})
    file(RELATIVE_PATH path ${CMAKE_SOURCE_DIR} ${source})
    set(list cold)
    foreach(chosen ${optimised})
      if(path STREQUAL "${chosen}.cpp" OR (chosen MATCHES "/$" AND path MATCHES "^${chosen}"))
        set(list hot)
        break()
      endif()
    endforeach()
    list(APPEND ${list} ${source})
  endforeach()
  set(hot ${hot} PARENT_SCOPE)
  set(cold ${cold} PARENT_SCOPE)
endfunction()
