// Fetches a catalog from a git repository with the git program. Only the newest commit is fetched.
#include "harness/catalog/source.hpp"
#include "harness/runtime/http/http.hpp"

namespace skidpad::catalog {
namespace {

using runtime::Error;
using runtime::ErrorCode;
using runtime::Result;
using runtime::Task;

constexpr std::size_t message_max = 500;

class GitFetch {
 public:
  GitFetch(runtime::Runtime& runtime, SourceOptions options) : runtime_(runtime), options_(std::move(options)) {}

  Task<Result<std::string>> run() {
    const std::string repository = options_.cache + "/repository";
    CO_TRY(runtime_.disk().make_directories(repository, 0700));
    CO_TRY(runtime_.disk().write_atomically(options_.cache + "/gitconfig", "[safe]\n\tdirectory = *\n", 0600));
    auto credentials = write_credentials();
    if (!credentials) co_return credentials.error();
    auto fetched = co_await fetch(repository);
    if (!options_.location.password.empty()) (void)runtime_.disk().remove(credential_file());
    if (!fetched) co_return fetched.error();
    co_return repository;
  }

 private:
  std::string credential_file() const { return options_.cache + "/credentials"; }

  /// Git reads the credentials from a file that only this user can read, because arguments and environment are visible to others.
  Result<void> write_credentials() {
    const Location& location = options_.location;
    const std::size_t host = location.address.find("://");
    if (location.password.empty() || host == std::string::npos) return runtime::success();
    const std::string rest = location.address.substr(host + 3);
    const std::string line = location.address.substr(0, host + 3) +
                             runtime::percent_encode(location.user.empty() ? "token" : location.user) + ":" +
                             runtime::percent_encode(location.password) + "@" + rest.substr(0, rest.find('/')) + "\n";
    (void)runtime_.disk().remove(credential_file());
    return runtime_.disk().create_exclusively(credential_file(), line, 0600);
  }

  Task<Result<void>> fetch(std::string repository) {
    using Words = std::vector<std::string>;
    if (!runtime_.disk().exists(repository + "/.git")) {
      Words init{"init", "--quiet", repository};
      CO_TRY(co_await git("init", std::move(init)));
    }
    const std::string branch = options_.location.branch.empty() ? "HEAD" : options_.location.branch;
    const Words newest{"-C",
                       repository,
                       "fetch",
                       "--quiet",
                       "--depth=1",
                       "--no-tags",
                       "--no-recurse-submodules",
                       "--end-of-options",
                       options_.location.address,
                       branch};
    Words all = newest;
    std::erase(all, "--depth=1");
    auto fetched = co_await git("fetch", newest);
    // A plain web server without git support cannot serve a shallow fetch.
    if (!fetched && fetched.error().message.find("does not support shallow") != std::string::npos) {
      fetched = co_await git("fetch", std::move(all));
    }
    if (!fetched) co_return fetched.error();
    // A link in a repository could name any file of this machine.
    Words checkout{"-C",      repository, "-c",       "core.symlinks=false", "-c", "advice.detachedHead=false", "checkout",
                   "--quiet", "--force",  "--detach", "FETCH_HEAD"};
    CO_TRY(co_await git("checkout", std::move(checkout)));
    co_return runtime::success();
  }

  std::map<std::string, std::string> environment() const {
    std::map<std::string, std::string> variables{{"PATH", "/usr/local/bin:/usr/bin:/bin"},
                                                 {"HOME", options_.cache},
                                                 {"LC_ALL", "C"},
                                                 {"GIT_TERMINAL_PROMPT", "0"},
                                                 {"GIT_CONFIG_NOSYSTEM", "1"},
                                                 {"GIT_ALLOW_PROTOCOL", "https:http:ssh:git:file"},
                                                 {"GIT_SSH_COMMAND", "ssh -o BatchMode=yes"}};
    for (const char* name :
         {"PATH", "SSH_AUTH_SOCK", "http_proxy", "https_proxy", "HTTPS_PROXY", "no_proxy", "NO_PROXY", "SSL_CERT_FILE", "SSL_CERT_DIR"}) {
      if (std::string value = runtime_.environment(name); !value.empty()) variables[name] = std::move(value);
    }
    // The owner of a repository on this machine may be somebody else than who reads it here.
    variables["GIT_CONFIG_GLOBAL"] = options_.cache + "/gitconfig";
    return variables;
  }

  Task<Result<void>> git(std::string verb, std::vector<std::string> arguments) {
    runtime::ProcessSpec spec;
    spec.executable = "/usr/bin/env";
    spec.arguments = {"git", "-c", "credential.helper=", "-c", "core.hooksPath=/dev/null"};
    if (!options_.location.password.empty()) {
      spec.arguments.insert(spec.arguments.end(), {"-c", "credential.helper=store --file='" + credential_file() + "'"});
    }
    spec.arguments.insert(spec.arguments.end(), arguments.begin(), arguments.end());
    spec.environment = environment();
    auto ended = co_await runtime_.processes().run(std::move(spec));
    if (!ended) co_return ended.error();
    if (ended.value().status.code == 0) co_return runtime::success();
    const std::string why = ended.value().status.code == 127 ? "there is no program git; install it" : shown(ended.value().output);
    const Error failed(ErrorCode::unavailable, "git " + verb + " " + options_.location.address + ": " + why);
    co_return failed;
  }

  /// Puts git's message on one line and masks the password.
  std::string shown(std::string text) const {
    for (const std::string& secret : {options_.location.password, runtime::percent_encode(options_.location.password)}) {
      for (std::size_t at = 0; !secret.empty() && (at = text.find(secret, at)) != text.npos;) text.replace(at, secret.size(), "***");
    }
    // Drop the generic advice that git prints after every cause.
    text.resize(std::min(text.find("\nfatal: Could not read from remote repository."), text.size()));
    for (char& c : text) {
      if (static_cast<unsigned char>(c) < 0x20) c = ' ';
    }
    while (text.ends_with(' ')) text.pop_back();
    return text.substr(0, message_max);
  }

  runtime::Runtime& runtime_;
  SourceOptions options_;
};

}  // namespace

Task<Result<std::string>> fetch_by_git(runtime::Runtime& runtime, SourceOptions options) {
  GitFetch fetch(runtime, std::move(options));
  co_return co_await fetch.run();
}

}  // namespace skidpad::catalog
