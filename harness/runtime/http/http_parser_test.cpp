#include "harness/runtime/http/http_parser.hpp"

#include <gtest/gtest.h>

namespace skidpad::runtime {
namespace {

TEST(HttpParser, ReadsAMessageHoweverItIsCut) {
  const std::string body = std::string(5000, 'a') + "b\r\n";
  const std::string chunked = "1388\r\n" + body.substr(0, 5000) + "\r\n3\r\n" + body.substr(5000) + "\r\n0\r\n\r\n";
  const std::string text = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n" + chunked + "HTTP/1.1 404";
  for (const std::size_t piece : {1, 2, 7, 63, 64, 65, 1000, 4999, 10000}) {
    const auto parser = HttpParser::for_response(HttpParser::Limits(), false);
    for (std::size_t at = 0; at < text.size(); at += piece) ASSERT_TRUE(parser->put(std::string_view(text).substr(at, piece))) << piece;
    EXPECT_TRUE(parser->done()) << piece;
    EXPECT_EQ(parser->body, body) << piece;
    EXPECT_EQ(parser->rest(), "HTTP/1.1 404") << piece;
  }
}

/// The status with which a request is refused that comes in pieces of one size; 0 if it is read whole.
int refusal(std::string_view text, std::size_t piece, std::size_t head_bytes_max) {
  const auto parser = HttpParser::for_request({.head_bytes_max = head_bytes_max});
  for (std::size_t at = 0; at < text.size(); at += piece) {
    if (const Result<void> put = parser->put(text.substr(at, piece)); !put) return put.error().http_status;
  }
  return parser->done() ? 0 : -1;
}

TEST(HttpParser, MeasuresAHeadToTheByteHoweverItIsCut) {
  std::string head = "POST /a/long/target HTTP/1.1\r\nContent-Length: 3\r\n";
  for (int field = 0; field < 20; ++field) head += "Host:a\r\nAccept:    b\r\n";
  head += "\r\n";
  for (const std::size_t piece : {1, 7, 30, 10000}) {
    EXPECT_EQ(refusal(head + "abc", piece, head.size()), 0) << piece;
    EXPECT_EQ(refusal(head + "abc", piece, head.size() - 1), 431) << piece;
  }
}

TEST(HttpParser, RefusesEndlessLinesBetweenChunks) {
  const std::string head = "POST / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n";
  const std::string long_text(0x200, 'a');
  for (const std::size_t piece : {1, 7, 10000}) {
    EXPECT_EQ(refusal(head + "200\r\n" + long_text + "\r\n0\r\nA: b\r\n\r\n", piece, 100), 0) << piece;
    EXPECT_EQ(refusal(head + "1;" + long_text, piece, 100), 431) << piece;
    EXPECT_EQ(refusal(head + "1\r\na\r\n0\r\nA: " + long_text, piece, 100), 431) << piece;
  }
}

}  // namespace
}  // namespace skidpad::runtime
