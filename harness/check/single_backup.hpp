/// @file single_backup.hpp
/// An EtcdBackup without a policy leads to one whole backup. Reads the events `outcome` of the fault back_up_etcd: claimed (the backups that its status
/// names), whole (those of them that the store holds unharmed), and the reason that the operator gave.
/// Excused: none, if there was too little calm before the EtcdBackup was deleted; one that is gone, if a machine has been lost since it was asked for.
#pragma once

#include "harness/check/verdict.hpp"
#include "harness/history/record.hpp"

namespace skidpad::check {

ConductResult check_single_backup_taken(const history::RunRecord& record);

namespace guarantee {
extern const GuaranteeType single_backup_taken;
}

}  // namespace skidpad::check
