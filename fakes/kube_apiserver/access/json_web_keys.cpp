#include "fakes/kube_apiserver/access/json_web_keys.hpp"

#include "harness/runtime/base64.hpp"
#include "harness/runtime/sha256.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

constexpr unsigned char der_integer = 0x02;
constexpr unsigned char der_bits = 0x03;
constexpr unsigned char der_octets = 0x04;
constexpr unsigned char der_null = 0x05;
constexpr unsigned char der_name = 0x06;
constexpr unsigned char der_sequence = 0x30;
constexpr unsigned char der_public_part = 0xa1;
constexpr std::string_view rsa_name = "\x2a\x86\x48\x86\xf7\x0d\x01\x01\x01";
constexpr std::string_view ec_name = "\x2a\x86\x48\xce\x3d\x02\x01";
constexpr std::string_view p256_name = "\x2a\x86\x48\xce\x3d\x03\x01\x07";
constexpr std::size_t p256_point_bytes = 65;  // 4, x, y

/// One after the other, the values of a DER sequence's body. Past the end, or at bad bytes, they are empty with tag 0.
class DerReader {
 public:
  explicit DerReader(std::string_view bytes) : rest_(bytes) {}
  struct Value {
    unsigned char tag = 0;
    std::string_view body;
  };
  Value next() {
    if (rest_.size() < 2) return {};
    Value value;
    value.tag = static_cast<unsigned char>(rest_[0]);
    std::size_t length = static_cast<unsigned char>(rest_[1]);
    std::size_t head = 2;
    if (length >= 0x80) {
      const std::size_t count = length & 0x7f;
      if (count > 3 || rest_.size() < head + count) return {};
      length = 0;
      for (std::size_t i = 0; i < count; ++i) length = length << 8 | static_cast<unsigned char>(rest_[head + i]);
      head += count;
    }
    if (rest_.size() - head < length) return {};
    value.body = rest_.substr(head, length);
    rest_.remove_prefix(head + length);
    return value;
  }

 private:
  std::string_view rest_;
};

std::string der(unsigned char tag, std::string_view body) {
  std::string text(1, static_cast<char>(tag));
  if (body.size() < 0x80) {
    text += static_cast<char>(body.size());
  } else {
    if (body.size() > 0xff) {
      text += static_cast<char>(0x82);
      text += static_cast<char>(body.size() >> 8);
    } else {
      text += static_cast<char>(0x81);
    }
    text += static_cast<char>(body.size());
  }
  return text.append(body);
}

/// The public key as X.509 writes it: Kubernetes names a key by the hash of these bytes.
std::string key_id(std::string_view algorithm, std::string_view key) {
  const std::string whole = der(der_sequence, der(der_sequence, algorithm) + der(der_bits, std::string(1, '\0').append(key)));
  return runtime::base64_url_encode(std::string(runtime::bytes_of(runtime::sha256(whole))));
}

Json rsa_key(std::string_view modulus, std::string_view exponent) {
  if (modulus.empty() || exponent.empty()) return {};
  const std::string id = key_id(der(der_name, rsa_name) + der(der_null, ""), der(der_sequence, der(der_integer, modulus) + der(der_integer, exponent)));
  if (modulus.front() == '\0') modulus.remove_prefix(1);  // DER's sign
  return {{"use", "sig"}, {"kty", "RSA"}, {"kid", id}, {"alg", "RS256"}, {"n", runtime::base64_url_encode(std::string(modulus))}, {"e", runtime::base64_url_encode(std::string(exponent))}};
}

Json ec_key(std::string_view point) {
  if (point.size() != p256_point_bytes) return {};
  const std::string id = key_id(der(der_name, ec_name) + der(der_name, p256_name), point);
  return {{"use", "sig"}, {"kty", "EC"}, {"kid", id}, {"crv", "P-256"}, {"alg", "ES256"}, {"x", runtime::base64_url_encode(std::string(point.substr(1, 32)))}, {"y", runtime::base64_url_encode(std::string(point.substr(33)))}};
}

std::string_view without_padding_count(std::string_view bits) { return bits.empty() ? bits : bits.substr(1); }

/// A private key of its own sort: numbers of an RSA key, or an EC key with its public part.
Json private_key(std::string_view bytes) {
  DerReader fields(DerReader(bytes).next().body);
  fields.next();  // version
  const DerReader::Value second = fields.next();
  if (second.tag == der_integer) return rsa_key(second.body, fields.next().body);
  if (second.tag != der_octets) return {};
  for (DerReader::Value part = fields.next(); part.tag != 0; part = fields.next()) {
    if (part.tag == der_public_part) return ec_key(without_padding_count(DerReader(part.body).next().body));
  }
  return {};
}

Json web_key(const std::string& pem) {
  const std::size_t start = pem.find('\n', pem.find("-----BEGIN "));
  const std::size_t end = pem.find("-----END ");
  if (start == std::string::npos || end == std::string::npos || end < start) return {};
  std::string text;
  for (const char c : pem.substr(start, end - start)) {
    if (c > ' ') text += c;
  }
  const std::string bytes = runtime::base64_decoded(text, runtime::Base64::one_line).value_or("");
  DerReader fields(DerReader(bytes).next().body);
  const DerReader::Value first = fields.next();
  if (first.tag == der_integer) {  // a private key, bare or in its PKCS #8 wrapping
    const DerReader::Value second = fields.next();
    return second.tag == der_sequence ? private_key(fields.next().body) : private_key(bytes);
  }
  if (first.tag != der_sequence) return {};
  const std::string_view key = without_padding_count(fields.next().body);
  if (DerReader(first.body).next().body == ec_name) return ec_key(key);
  DerReader numbers(DerReader(key).next().body);
  const std::string_view modulus = numbers.next().body;
  return rsa_key(modulus, numbers.next().body);
}

}  // namespace

Json json_web_keys(const std::vector<std::string>& key_pems) {
  Json keys = Json::array();
  for (const std::string& pem : key_pems) {
    Json key = web_key(pem);
    if (!key.is_null() && std::find(keys.begin(), keys.end(), key) == keys.end()) keys.push_back(std::move(key));
  }
  return {{"keys", std::move(keys)}};
}

}  // namespace skidpad::fakes::kube_apiserver
