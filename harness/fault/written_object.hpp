/// @file written_object.hpp
/// Witnessing a write to the API in etcd, whatever was written and however it is stored.
#pragma once

#include "harness/client/kubernetes/version_number.hpp"
#include "harness/fault/fault.hpp"

namespace skidpad::fault {

/// @param written  as the API server answered
inline client::Revision revision_of(const Json& written) {
  return client::Revision{static_cast<std::int64_t>(client::version_number(runtime::text_at(written, {"metadata", "resourceVersion"})))};
}

/// Confirmed if the key was last written at that revision, or later.
inline Confirmation confirmation_of_write(std::string witness, const std::string& key,
                                          const Result<std::optional<client::KeyValue>>& stored, client::Revision revision) {
  Confirmation confirmation{.witness = std::move(witness),
                            .independent = true,
                            .confirmed = stored && stored.value() && stored.value()->mod_revision >= revision};
  confirmation.evidence = key + (confirmation.confirmed ? " was written" : " was not written");
  return confirmation;
}

inline Task<Confirmation> witness_write(client::EtcdClient& etcd, std::string key, client::Revision revision) {
  const auto stored = co_await etcd.get(key);
  co_return confirmation_of_write("etcd", key, stored, revision);
}

}  // namespace skidpad::fault
