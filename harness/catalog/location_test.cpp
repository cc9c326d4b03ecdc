#include "harness/catalog/location.hpp"

#include <gtest/gtest.h>

namespace skidpad::catalog {
namespace {

TEST(Location, IsReadAsPeopleWriteIt) {
  struct Case {
    const char *text, *branch;
    SourceKind kind;
    const char* address;
  };
  for (const Case& one : {
           Case{"/srv/catalog", "", SourceKind::folder, "/srv/catalog"},
           Case{"file:///srv/catalog", "", SourceKind::folder, "/srv/catalog"},
           Case{"releases", "", SourceKind::folder, "releases"},
           Case{"/srv/catalog.git", "", SourceKind::git, "/srv/catalog.git"},
           Case{"git@example.com:team/catalog", "", SourceKind::git, "git@example.com:team/catalog"},
           Case{"https://example.com/catalog.git", "", SourceKind::git, "https://example.com/catalog.git"},
           Case{"https://github.com/team/catalog", "", SourceKind::git, "https://github.com/team/catalog"},
           Case{"/srv/catalog", "stable", SourceKind::git, "/srv/catalog"},
           Case{"https://example.com/catalog", "stable", SourceKind::git, "https://example.com/catalog"},
           Case{"https://example.com/c.tar.gz?x=1", "", SourceKind::archive, "https://example.com/c.tar.gz?x=1"},
           Case{"http://example.com/catalog/", "", SourceKind::files, "http://example.com/catalog/"},
       }) {
    const auto location = read_location(one.text, one.branch);
    ASSERT_TRUE(location) << one.text;
    EXPECT_EQ(location.value().kind, one.kind) << one.text;
    EXPECT_EQ(location.value().address, one.address);
  }
  const auto secret = read_location("https://me:p%40ss@example.com/catalog.git");
  EXPECT_EQ(secret.value().address, "https://example.com/catalog.git");
  EXPECT_EQ(secret.value().password, "p@ss");
  for (const char* text : {"", "--upload-pack=x", "ftp://example.com/", "https://a b/", "https://example.com/catalog.zip"}) {
    EXPECT_FALSE(read_location(text)) << text;
  }
  EXPECT_FALSE(read_location("https://example.com/x", "--output=y"));
}

}  // namespace
}  // namespace skidpad::catalog
