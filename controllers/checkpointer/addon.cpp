#include "controllers/checkpointer/addon.hpp"

#include "controllers/checkpointer/checkpointer.hpp"
#include "harness/suites/self_hosting/suite.hpp"

namespace skidpad::controllers::checkpointer {

const cluster::Addon& addon() {
  static const cluster::Addon described{
      .program = "checkpointer",
      .main = checkpointer_main,
      .image = "skidpad/checkpointer:1",
      .word = "checkpointer",
      .self_hosted_only = true,
      .steps = {{"CheckpointActivated", "a pod's checkpoint has started in its place"},
                {"CheckpointDeactivated", "a pod's checkpoint has stopped"},
                {"CheckpointFailed", "a checkpoint could not be written"},
                {"CertificateRenewed", "a certificate was renewed"},
                {"Rescued", "a rescue pod was created because no scheduler or controller-manager was left"}},
      .tells_as = "pod-checkpointer",
      .suite = suites::self_hosting::suite,
  };
  return described;
}

}  // namespace skidpad::controllers::checkpointer
