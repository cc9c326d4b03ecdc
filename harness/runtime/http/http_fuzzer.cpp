// Instrumented: harness/runtime/http/http_parser.cpp harness/runtime/http/http.cpp
#include "harness/runtime/fuzz_testing.hpp"
#include "harness/runtime/http/http_parser.hpp"

namespace skidpad::runtime {
namespace {

/// The parser's result when the bytes arrive in pieces of one size.
std::string parsed_in_pieces(std::string_view bytes, std::size_t piece, bool is_request) {
  const HttpParser::Limits limits{.head_bytes_max = 4096, .body_bytes_max = 10'000};
  const std::unique_ptr<HttpParser> parser = is_request ? HttpParser::for_request(limits) : HttpParser::for_response(limits, false);
  Result<void> put = success();
  for (; put && !parser->done() && !bytes.empty(); bytes.remove_prefix(std::min(piece, bytes.size()))) {
    put = parser->put(bytes.substr(0, piece));
  }
  if (put && !parser->done()) put = parser->put_end();
  if (!put) return "refused";  // which error is found first may depend on the pieces
  std::string text = parser->method + " " + parser->target + " " + std::to_string(parser->status) + "\n";
  for (const auto& [name, value] : parser->headers.fields()) text += name + ": " + value + "\n";
  return text + "\n" + parser->body;
}

}  // namespace

SKIDPAD_FUZZ(http,
             {"GET /api/v1/pods?watch=1&a=%20b HTTP/1.1\r\nHost: a\r\n\r\n", "POST /x HTTP/1.1\r\nHost: a\r\nContent-Length: 3\r\n\r\nabc",
              "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n3\r\nabc\r\n0\r\n\r\n", "HTTP/1.0 404 Not Found\r\n\r\nto the end"}) {
  bool taken = false;
  for (const bool is_request : {true, false}) {
    const std::string whole = parsed_in_pieces(input, std::max<std::size_t>(input.size(), 1), is_request);
    taken = taken || whole != "refused";
    for (const std::size_t piece : {1, 7}) {
      const std::string in_pieces = parsed_in_pieces(input, piece, is_request);
      fuzzing::expect(in_pieces == whole, "in pieces of " + std::to_string(piece) + " it is " + in_pieces + ", at once " + whole);
    }
  }
  for (const auto& [name, value] : parse_query(input)) {
    std::string decoded;
    fuzzing::expect(percent_decode(percent_encode(value), decoded, true) && decoded == value, "the value does not come back: " + value);
  }
  return taken;
}

}  // namespace skidpad::runtime
