/// @file upkeep.hpp
/// What a server does besides answering: the objects every cluster starts with, the kubernetes Service, custom definitions, its identity,
/// compaction.
///
/// Initial objects are written in a few transactions, so many share a resourceVersion; a watch from that version returns all of them again.
/// If deleted, the kubernetes Service returns within ten seconds, system namespaces and the rules for priority and fairness within a
/// minute. Changes to those rules are undone unless apf.kubernetes.io/autoupdate-spec is false, and refused for the mandatory ones. Leases
/// of API servers are deleted after an hour without renewal.
#pragma once

#include "fakes/kube_apiserver/server/aggregation.hpp"
#include "fakes/kube_apiserver/server/definition_upkeep.hpp"
#include "fakes/kube_apiserver/server/flow_schema_upkeep.hpp"
#include "fakes/kube_apiserver/server/identity.hpp"
#include "fakes/kube_apiserver/server/kubernetes_service.hpp"

namespace skidpad::fakes::kube_apiserver {

class Upkeep {
 public:
  Upkeep(ServerContext& context, ObjectWriter& writer, Aggregation& aggregation)
      : context_(context),
        aggregation_(aggregation),
        objects_(context, writer),
        service_(context),
        definitions_(context, objects_),
        flow_schemas_(context),
        identity_(context, objects_) {}
  /// Runs until stopped.
  Task<void> run();
  /// Takes this server's address out of the kubernetes Endpoints.
  Task<runtime::Result<void>> leave() { return service_.leave(); }

 private:
  Task<void> keep_compacting();

  ServerContext& context_;
  Aggregation& aggregation_;
  SystemObjects objects_;
  KubernetesService service_;
  DefinitionUpkeep definitions_;
  FlowSchemaUpkeep flow_schemas_;
  Identity identity_;
};

}  // namespace skidpad::fakes::kube_apiserver
