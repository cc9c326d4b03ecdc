#include "controllers/bootstrapper/addon.hpp"

#include "controllers/bootstrapper/bootstrapper.hpp"
#include "harness/suites/self_hosting/suite.hpp"

namespace skidpad::controllers::bootstrapper {

const cluster::Addon& addon() {
  static const cluster::Addon described{
      .program = "skidpad-bootstrap",
      .main = bootstrapper_main,
      .image = "skidpad/bootstrap:1",
      .duty = cluster::Duty::bootstraps,
      .suite = suites::self_hosting::suite,
  };
  return described;
}

}  // namespace skidpad::controllers::bootstrapper
