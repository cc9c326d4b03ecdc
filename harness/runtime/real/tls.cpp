#include "harness/runtime/real/tls.hpp"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <list>

#include "harness/runtime/real/openssl.hpp"
#include "harness/runtime/real/tls_resumption.hpp"

namespace skidpad::runtime {
namespace {

constexpr std::size_t contexts_kept_max = 64;
constexpr std::string_view alpn_http = "\x08http/1.1", alpn_http2 = "\x02h2\x08http/1.1";

/// Why a certificate is not trusted, in the words of Go's programs, which people search for.
std::string distrust_text(long verified) {
  switch (verified) {
    case X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT:
    case X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN:
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY:
    case X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE: return "certificate signed by unknown authority";
    case X509_V_ERR_CERT_HAS_EXPIRED:
    case X509_V_ERR_CERT_NOT_YET_VALID: return "certificate has expired or is not yet valid";
    default: return X509_verify_cert_error_string(verified);
  }
}

/// Lets a handshake with an untrusted client certificate go on: who that is (nobody) is the application's to answer with 401,
/// as kube-apiserver does (tls.RequestClientCert). The session keeps what was wrong with it.
int tolerate_distrust(int, X509_STORE_CTX*) { return 1; }

/// @param ours  a string_view: what the server speaks, the preferred first
int choose_http(SSL*, const unsigned char** chosen, unsigned char* chosen_size, const unsigned char* offered, unsigned offered_size, void* ours) {
  unsigned char* found = nullptr;
  const auto& spoken = *static_cast<const std::string_view*>(ours);
  const auto* wanted = reinterpret_cast<const unsigned char*>(spoken.data());
  if (SSL_select_next_proto(&found, chosen_size, wanted, static_cast<unsigned>(spoken.size()), offered, offered_size) != OPENSSL_NPN_NEGOTIATED) {
    return SSL_TLSEXT_ERR_NOACK;
  }
  *chosen = found;
  return SSL_TLSEXT_ERR_OK;
}

Error broken_input(const std::string& what) { return Error(ErrorCode::invalid, "tls: " + what + ": " + openssl_failure()); }

Result<void> use_certificate(SSL_CTX* context, const std::string& certificate_pem, const std::string& key_pem) {
  if (certificate_pem.empty()) return success();
  TRY(auto chain, read_certificates(certificate_pem));
  if (SSL_CTX_use_certificate(context, chain.front().get()) != 1) return broken_input("certificate");
  for (std::size_t i = 1; i < chain.size(); ++i) {
    if (SSL_CTX_add1_chain_cert(context, chain[i].get()) != 1) return broken_input("certificate chain");
  }
  TRY(auto key, read_private_key(key_pem));
  if (SSL_CTX_use_PrivateKey(context, key.get()) != 1) return broken_input("private key");
  if (SSL_CTX_check_private_key(context) != 1) return broken_input("private key does not match the certificate");
  return success();
}

Result<void> trust(SSL_CTX* context, const std::string& ca_pem, bool announce) {
  TRY(auto authorities, read_certificates(ca_pem));
  X509_STORE* store = SSL_CTX_get_cert_store(context);
  for (const auto& authority : authorities) {
    if (X509_STORE_add_cert(store, authority.get()) != 1) return broken_input("certificate authority");
    if (announce) SSL_CTX_add_client_CA(context, authority.get());
  }
  return success();
}

TlsContext new_context(const SSL_METHOD* method) {
  OPENSSL_init_ssl(OPENSSL_INIT_NO_LOAD_CONFIG, nullptr);  // the machine's openssl.cnf has no say here, and takes a millisecond to read
  TlsContext context(SSL_CTX_new(method), [](SSL_CTX* old) { SSL_CTX_free(old); });
  ASSERT(context != nullptr);
  SSL_CTX_set_min_proto_version(context.get(), TLS1_2_VERSION);
  SSL_CTX_set_options(context.get(), SSL_OP_NO_TICKET | SSL_OP_NO_RENEGOTIATION | SSL_OP_NO_COMPRESSION);
  // RELEASE_BUFFERS: an idle watch costs some KiB instead of 34. Read ahead: one read() for a record instead of two.
  SSL_CTX_set_mode(context.get(), SSL_MODE_RELEASE_BUFFERS | SSL_MODE_ENABLE_PARTIAL_WRITE | SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER);
  SSL_CTX_set_read_ahead(context.get(), 1);
  return context;
}

Result<TlsContext> make_client_context(const TlsClientOptions& options) {
  TlsContext context = new_context(TLS_client_method());
  TRY(use_certificate(context.get(), options.certificate_pem, options.key_pem));
  if (options.insecure) {
    SSL_CTX_set_verify(context.get(), SSL_VERIFY_NONE, nullptr);
  } else {
    if (!options.ca_pem.empty()) {
      TRY(trust(context.get(), options.ca_pem, false));
    } else if (SSL_CTX_set_default_verify_paths(context.get()) != 1) {  // those that this machine trusts, as every other client has it
      return broken_input("the certificate authorities of this machine");
    }
    SSL_CTX_set_verify(context.get(), SSL_VERIFY_PEER, nullptr);
  }
  // Inside a cluster, the order of Go's programs. Where a host prefers P-384, each probe would cost five times as much.
  if (options.insecure || !options.ca_pem.empty()) SSL_CTX_set1_groups_list(context.get(), "X25519:P-256:P-384:P-521");
  remember_sessions_of_client(context.get());
  SSL_CTX_set_alpn_protos(context.get(), reinterpret_cast<const unsigned char*>(alpn_http.data()), static_cast<unsigned>(alpn_http.size()));
  return context;
}

}  // namespace

Result<TlsContext> client_context(const TlsClientOptions& options) {
  struct Kept {
    std::string ca_pem, certificate_pem, key_pem;
    bool insecure;
    TlsContext context;
  };
  // Newest first. One per thread, like everything of an event loop.
  thread_local std::list<Kept> kept;
  for (auto it = kept.begin(); it != kept.end(); ++it) {
    if (it->insecure == options.insecure && it->certificate_pem == options.certificate_pem && it->key_pem == options.key_pem &&
        it->ca_pem == options.ca_pem) {
      kept.splice(kept.begin(), kept, it);
      return kept.front().context;
    }
  }
  TRY(TlsContext context, make_client_context(options));
  kept.push_front(Kept{options.ca_pem, options.certificate_pem, options.key_pem, options.insecure, context});
  if (kept.size() > contexts_kept_max) kept.pop_back();
  return context;
}

Result<TlsContext> server_context(const TlsServerOptions& options) {
  TlsContext context = new_context(TLS_server_method());
  if (options.certificate_pem.empty()) return Error(ErrorCode::invalid, "tls: a server needs a certificate");
  TRY(use_certificate(context.get(), options.certificate_pem, options.key_pem));
  if (!options.client_ca_pem.empty()) {
    TRY(trust(context.get(), options.client_ca_pem, true));
    if (options.client_certificate_required) {
      SSL_CTX_set_verify(context.get(), SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, nullptr);
    } else {
      SSL_CTX_set_verify(context.get(), SSL_VERIFY_PEER, tolerate_distrust);
    }
  }
  give_sessions(context.get(), options.key_pem + options.client_ca_pem);
  SSL_CTX_set_alpn_select_cb(context.get(), choose_http, const_cast<std::string_view*>(options.http2 ? &alpn_http2 : &alpn_http));
  return context;
}

void TlsSession::Free::operator()(SSL* ssl) const {
  SSL_set_shutdown(ssl, SSL_SENT_SHUTDOWN | SSL_RECEIVED_SHUTDOWN);  // a connection that broke says nothing against its session
  SSL_free(ssl);
}

TlsSession::TlsSession(SSL* ssl) : ssl_(ssl) { ASSERT(ssl != nullptr); }
TlsSession::TlsSession(TlsSession&&) noexcept = default;
TlsSession::~TlsSession() = default;

Result<TlsSession> TlsSession::for_client(const TlsContext& context, int descriptor, const std::string& address, const std::string& server_name) {
  TlsSession session(SSL_new(context.get()));
  SSL* ssl = session.ssl_.get();
  SSL_set_fd(ssl, descriptor);
  SSL_set_connect_state(ssl);
  if (is_ipv4(server_name)) {
    X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(ssl), server_name.c_str());
  } else {
    if (server_name.empty() || SSL_set1_host(ssl, server_name.c_str()) != 1) return broken_input("server name " + server_name);
    SSL_set_hostflags(ssl, X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS | X509_CHECK_FLAG_NEVER_CHECK_SUBJECT);
    SSL_set_tlsext_host_name(ssl, server_name.c_str());
  }
  offer_session(ssl, address, server_name);
  return session;
}

Result<TlsSession> TlsSession::for_server(const TlsContext& context, int descriptor) {
  TlsSession session(SSL_new(context.get()));
  SSL_set_fd(session.ssl_.get(), descriptor);
  SSL_set_accept_state(session.ssl_.get());
  return session;
}

TlsStep TlsSession::step_after(int result) {
  const int system_error = errno;
  switch (SSL_get_error(ssl_.get(), result)) {
    case SSL_ERROR_NONE: return TlsStep::done;
    case SSL_ERROR_WANT_READ: return TlsStep::wants_read;
    case SSL_ERROR_WANT_WRITE: return TlsStep::wants_write;
    case SSL_ERROR_ZERO_RETURN: return TlsStep::closed;
    case SSL_ERROR_SYSCALL:
      failure_ = system_error != 0 ? std::strerror(system_error) : "EOF";
      break;
    default: {
      const long verified = SSL_get_verify_result(ssl_.get());
      if (!SSL_is_init_finished(ssl_.get()) && verified != X509_V_OK) {
        failure_ = "tls: failed to verify certificate: x509: " + distrust_text(verified);
        ERR_clear_error();
      } else {
        failure_ = "tls: " + openssl_failure();
      }
    }
  }
  broken_ = true;
  return TlsStep::failed;
}

void TlsSession::offer_http2() { SSL_set_alpn_protos(ssl_.get(), reinterpret_cast<const unsigned char*>(alpn_http2.data()), static_cast<unsigned>(alpn_http2.size())); }

void TlsSession::run_inside(TlsSession outer) {
  BIO* tunnel = BIO_new(BIO_f_ssl());
  ASSERT(tunnel != nullptr);
  SSL_set_quiet_shutdown(outer.ssl_.get(), 1);  // it is freed after the descriptor was closed
  BIO_ctrl(tunnel, BIO_C_SET_SSL, BIO_CLOSE, outer.ssl_.release());
  SSL_set_bio(ssl_.get(), tunnel, tunnel);
}

std::string TlsSession::protocol() const {
  const unsigned char* name = nullptr;
  unsigned size = 0;
  SSL_get0_alpn_selected(ssl_.get(), &name, &size);
  return std::string(reinterpret_cast<const char*>(name), size);
}

TlsStep TlsSession::handshake() {
  ERR_clear_error();
  errno = 0;
  return step_after(SSL_do_handshake(ssl_.get()));
}

TlsStep TlsSession::read(std::string& into, std::size_t bytes_max) {
  if (broken_) return TlsStep::failed;
  // A record holds at most 16 KiB; copied from here, so that a waiting reader owns no buffer.
  thread_local std::array<char, 16384> scratch;
  std::size_t taken = 0;
  for (;;) {
    ERR_clear_error();
    errno = 0;
    std::size_t count = 0;
    const int result = SSL_read_ex(ssl_.get(), scratch.data(), std::min(scratch.size(), bytes_max - taken), &count);
    if (result != 1) {
      if (taken > 0) return TlsStep::done;  // the next read will say it again
      return step_after(result);
    }
    into.append(scratch.data(), count);
    taken += count;
    if (taken == bytes_max || SSL_has_pending(ssl_.get()) == 0) return TlsStep::done;
  }
}

TlsStep TlsSession::write(std::string_view bytes, std::size_t& written) {
  if (broken_) return TlsStep::failed;
  ERR_clear_error();
  errno = 0;
  written = 0;
  return step_after(SSL_write_ex(ssl_.get(), bytes.data(), bytes.size(), &written));
}

void TlsSession::send_close() {
  if (broken_ || !SSL_is_init_finished(ssl_.get())) return;
  ERR_clear_error();
  SSL_shutdown(ssl_.get());
  ERR_clear_error();
}

bool TlsSession::resumed() const { return SSL_session_reused(ssl_.get()) == 1; }

PeerIdentity TlsSession::peer() const {
  PeerIdentity identity;
  X509* certificate = SSL_get0_peer_certificate(ssl_.get());
  if (certificate == nullptr) return identity;
  if (SSL_get_verify_mode(ssl_.get()) == SSL_VERIFY_NONE) return identity;
  identity.verified = SSL_get_verify_result(ssl_.get()) == X509_V_OK;
  if (!identity.verified) {
    identity.organizations = {"untrusted certificate"};  // only says that something was shown
    return identity;
  }
  const X509_NAME* subject = X509_get_subject_name(certificate);
  const auto names = name_entries(subject, NID_commonName);
  if (!names.empty()) identity.common_name = names.back();
  identity.organizations = name_entries(subject, NID_organizationName);
  return identity;
}

std::string TlsSession::shown_certificate() const {
  X509* certificate = SSL_get0_peer_certificate(ssl_.get());
  const BioPointer bio(BIO_new(BIO_s_mem()));
  if (certificate == nullptr || PEM_write_bio_X509(bio.get(), certificate) != 1) return "";
  char* text = nullptr;
  const long size = BIO_get_mem_data(bio.get(), &text);
  return std::string(text, static_cast<std::size_t>(size));
}

}  // namespace skidpad::runtime
