/// @file next_blueprint.hpp
/// The Blueprint that a running cluster gets from another version of its template. Pure.
#pragma once

#include "harness/catalog/blueprint.hpp"

namespace skidpad::catalog {

/// The answers that the user gave. The others follow the defaults of each version.
Answers given_answers(const Blueprint& blueprint);
/// The answers for which the version has a question.
Answers answers_for(const TemplateVersion& version, Answers answers);

/// A version without services changes only the release. A version that cannot be rendered with the answers changes nothing, and has the
/// flaw `invalid`.
/// @param images  patterns of the user's images that the cluster can run
Blueprint next_blueprint(const Blueprint& running, const TemplateVersion& version, const Answers& answers,
                         const std::vector<std::string>& images);

/// Whether both ask for the same machines for etcd and the control plane.
bool has_same_planes(const Blueprint& one, const Blueprint& other);

}  // namespace skidpad::catalog
