#include "harness/cli/night/night_store.hpp"

#include <algorithm>
#include <cstdlib>
#include <filesystem>

#include "harness/client/object_store/object_store.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/night/night_folder.hpp"
#include "harness/operators/trials/ledger.hpp"
#include "harness/runtime/real/real_runtime.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;
using client::ObjectStore;
using runtime::Task;

constexpr std::string_view scheme = "s3://";
constexpr int store_attempts_max = 6;  ///< within 8 to 16 seconds

std::string variable(const char* name, const std::string& otherwise = "") {
  const char* value = std::getenv(name);
  return value == nullptr || *value == '\0' ? otherwise : value;
}

struct StorePlace {
  std::string bucket;
  std::string prefix;  ///< "" or ending with a slash
};

StorePlace store_place_of(const std::string& address) {
  const std::string path = address.substr(scheme.size());
  StorePlace place{path.substr(0, path.find('/')), path.find('/') == std::string::npos ? "" : path.substr(path.find('/') + 1)};
  if (place.bucket.empty()) throw UsageError(address + ": names no bucket; expected s3://BUCKET/PATH");
  while (place.prefix.ends_with('/')) place.prefix.pop_back();
  if (!place.prefix.empty()) place.prefix += '/';
  return place;
}

client::S3Options options_for(const std::string& bucket) {
  client::S3Options options;
  options.bucket = bucket;
  options.region = variable("AWS_REGION", options.region);
  options.endpoint = variable("AWS_ENDPOINT_URL", "https://s3." + options.region + ".amazonaws.com");
  options.credentials = {variable("AWS_ACCESS_KEY_ID"), variable("AWS_SECRET_ACCESS_KEY"), variable("AWS_SESSION_TOKEN")};
  options.attempts_max = store_attempts_max;
  if (options.credentials.access_key_id.empty() || options.credentials.secret_access_key.empty()) {
    throw UsageError("s3://" + bucket + ": no credentials; expected them in AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY");
  }
  if (const std::string bundle = variable("AWS_CA_BUNDLE"); !bundle.empty()) options.ca_pem = history::read_file(bundle);
  return options;
}

template <class Value>
Value checked(runtime::Result<Value> result, const std::string& doing) {
  if (!result) throw std::runtime_error(doing + ": " + result.error().message);
  return std::move(result.value());
}

Task<void> send(runtime::Runtime& runtime, StorePlace place, std::string directory, std::vector<std::string> files) {
  client::S3Options options = options_for(place.bucket);
  auto opened = co_await client::open_s3(runtime, std::move(options));
  const std::unique_ptr<ObjectStore> store = checked(std::move(opened), "s3://" + place.bucket);
  for (const std::string& file : files) {
    std::string text = history::read_file(directory + "/" + file);
    auto sent = co_await store->put(place.prefix + file, std::move(text));
    if (!sent) throw std::runtime_error("sending " + file + " to s3://" + place.bucket + ": " + sent.error().message);
  }
}

/// Write-only credentials get AccessDenied for the listing. That still proves that server, bucket and key are valid.
Task<void> look_at_store(runtime::Runtime& runtime, StorePlace place) {
  client::S3Options options = options_for(place.bucket);
  auto opened = co_await client::open_s3(runtime, std::move(options));
  const std::unique_ptr<ObjectStore> store = checked(std::move(opened), "s3://" + place.bucket);
  auto listed = co_await store->list(place.prefix);
  if (!listed && listed.error().message.find("AccessDenied") == std::string::npos) {
    throw std::runtime_error("--upload: s3://" + place.bucket + "/" + place.prefix + ": " + listed.error().message);
  }
}

/// Whether this is the file that marks a folder as a night or an exploration.
bool is_header_of_shard(const fs::path& file) {
  return file.filename() == history::night_file::header || file.filename() == operators::ledger_file_name;
}

/// Names come from outside: none may lead out of the folder.
bool is_below(const std::string& name) {
  const fs::path path = fs::path(name).lexically_normal();
  return !name.empty() && !path.is_absolute() && *path.begin() != "..";
}

Task<void> fetch(runtime::Runtime& runtime, StorePlace place, std::string directory, NightFiles which, std::vector<std::string>& nights) {
  client::S3Options options = options_for(place.bucket);
  auto opened = co_await client::open_s3(runtime, std::move(options));
  const std::unique_ptr<ObjectStore> store = checked(std::move(opened), "s3://" + place.bucket);
  auto listed = co_await store->list(place.prefix);
  const std::vector<client::StoredObject> objects = checked(std::move(listed), "listing s3://" + place.bucket + "/" + place.prefix);
  for (const client::StoredObject& object : objects) {
    const std::string name = object.name.substr(place.prefix.size());
    if (name.empty() || name.ends_with('/')) continue;
    if (!is_below(name)) {
      throw std::runtime_error("s3://" + place.bucket + ": an object is called " + object.name +
                               ", which leads out of the folder; nothing after it was fetched");
    }
    const fs::path file = fs::path(directory) / name;
    const bool is_wanted =
        which == NightFiles::all || file.filename() == history::night_file::header || file.filename() == history::night_file::results;
    if (!is_wanted) continue;
    auto got = co_await store->get(object.name);
    const std::string text = checked(std::move(got), "fetching " + object.name);
    fs::create_directories(file.parent_path());
    history::write_whole_file(file.string(), text);
    if (is_header_of_shard(file)) nights.push_back(file.parent_path().string());
  }
}

runtime::RealRuntimeOptions quiet_runtime() {
  runtime::RealRuntimeOptions options;
  options.stops_on_signal = true;
  options.log_level = runtime::LogLevel::error;
  return options;
}

}  // namespace

bool is_in_store(const std::string& address) { return address.starts_with(scheme); }

void check_store(const std::string& address) {
  if (!is_in_store(address)) throw UsageError("--upload: " + address + " is no place in an object store; expected s3://BUCKET/PATH");
  runtime::RealRuntime runtime(quiet_runtime());
  runtime.run_until_complete(look_at_store(runtime, store_place_of(address)));
}

void send_night(const std::string& directory, const std::string& address) {
  std::vector<std::string> files;
  for (const auto& entry : fs::recursive_directory_iterator(directory)) {
    if (entry.is_regular_file()) files.push_back(fs::relative(entry.path(), directory).string());
  }
  std::sort(files.begin(), files.end(), [](const std::string& one, const std::string& other) {
    return std::pair(is_header_of_shard(one), one) < std::pair(is_header_of_shard(other), other);
  });
  runtime::RealRuntime runtime(quiet_runtime());
  runtime.run_until_complete(send(runtime, store_place_of(address), directory, std::move(files)));
}

std::vector<std::string> fetch_nights(const std::string& address, const std::string& directory, NightFiles which) {
  std::vector<std::string> nights;
  runtime::RealRuntime runtime(quiet_runtime());
  runtime.run_until_complete(fetch(runtime, store_place_of(address), directory, which, nights));
  if (nights.empty()) throw UsageError(address + ": holds no night; expected one that `skidpad matrix --upload` sent there");
  return nights;
}

}  // namespace skidpad::cli
