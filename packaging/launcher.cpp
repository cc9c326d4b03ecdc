// In the release archive, bin/NAME is this static program. It starts lib/NAME with the dynamic loader and the libraries that lie beside it,
// so that nothing of the host is needed but its kernel. Unlike LD_LIBRARY_PATH, the loader's options do not reach the host's programs that
// skidpad starts.
#include <sys/auxv.h>
#include <unistd.h>

#include <cerrno>
#include <climits>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <string>
#include <vector>

namespace {

/// The archive's OpenSSL knows only where Debian keeps the CA certificates.
void find_certificate_authorities() {
  if (::access("/usr/lib/ssl/certs", F_OK) == 0) return;
  for (const char* file :
       {"/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/ca-bundle.pem", "/etc/ssl/cert.pem"}) {
    if (::access(file, R_OK) == 0) ::setenv("SSL_CERT_FILE", file, 0);
  }
}

}  // namespace

int main(int argument_count, char** arguments) {
  const char* const started = reinterpret_cast<const char*>(::getauxval(AT_EXECFN));
  char resolved[PATH_MAX];
  if (argument_count == 0 || ::realpath(started, resolved) == nullptr) return std::perror(started), 126;
  const std::string self = resolved;
  const std::size_t name_at = self.rfind('/');
  const std::string libraries = self.substr(0, self.rfind('/', name_at - 1)) + "/lib";
  const std::string loader = libraries + "/ld.so", program = libraries + self.substr(name_at);

  // $ORIGIN is the program's folder, whose name may have a colon in it.
  std::vector<const char*> command = {arguments[0], "--library-path", "$ORIGIN", "--argv0", arguments[0], program.c_str()};
  command.insert(command.end(), arguments + 1, arguments + argument_count + 1);
  find_certificate_authorities();
  ::execv(loader.c_str(), const_cast<char**>(command.data()));
  std::fprintf(stderr, "error: %s: %s; keep the unpacked archive together, and link to its bin/skidpad instead of copying it\n",
               loader.c_str(), std::strerror(errno));
  return 126;
}
