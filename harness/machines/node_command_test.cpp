// What a shell makes of the texts: every argument arrives as it was.
#include <gtest/gtest.h>

#include <cstdio>

#include "harness/machines/node_command.hpp"

namespace skidpad::machines {
namespace {

/// Arguments that went wrong somewhere once: quotes, what shells expand, line ends, a history character, options, bytes that are no ASCII.
const std::vector<std::string> hard = {
    "",      " ", "it's",      "\"$HOME\" `id` $(id)", "a\\nb\\\\c\\", "two\nlines\n", "!!", "*", "~", "-n", "%s%%d",
    "{a,b}", "#", "a;b&c|d>e", "größe\t\x01\xff",      "a=b",          "=ls"};

std::string printed_by(const std::string& command) {
  std::FILE* pipe = ::popen(command.c_str(), "r");
  std::string output;
  char buffer[4096];
  for (std::size_t count = 0; (count = std::fread(buffer, 1, sizeof buffer, pipe)) > 0;) output.append(buffer, count);
  EXPECT_EQ(::pclose(pipe), 0) << command;
  return output;
}

std::vector<std::string> print(std::vector<std::string> arguments) {
  arguments.insert(arguments.begin(), {"printf", "<%s>"});
  return arguments;
}

std::string expected() {
  std::string all;
  for (const std::string& argument : hard) all += "<" + argument + ">";
  return all;
}

TEST(NodeCommand, ArrivesAsItIsThroughAShell) {
  EXPECT_EQ(printed_by(shell_line(print(hard))), expected());
  EXPECT_EQ(printed_by(node_script(print(hard))), expected());
}

TEST(NodeCommand, ComesApartAgain) {
  EXPECT_EQ(words_of_line(shell_line(hard)), hard);
  EXPECT_EQ(words_of_line("  a  'b c'd\\ e "), (std::vector<std::string>{"a", "b cd e"}));
}

TEST(NodeCommand, ArrivesAsItIsThroughTheLoginShellAndAnother) {
  const std::string script = login_shell_script(print(hard), false);
  EXPECT_EQ(printed_by(script), expected());
  // Shells disagree on backslashes before quotes, on "!", on "$" and on line ends: outside the two fixed pieces there is none of them.
  const std::string encoded = script.substr(script.find("skidpad '") + 9);
  EXPECT_EQ(encoded.find_first_not_of("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789\\ /"), encoded.size() - 1) << encoded;
}

TEST(NodeCommand, IsReadable) {
  EXPECT_EQ(shell_line({"nft", "-f", "/run/a b", "--x=1", ""}), "nft -f '/run/a b' --x=1 ''");
  EXPECT_EQ(shell_quoted("it's"), "'it'\\''s'");
}

TEST(NodeCommand, LeavesTheExitCodeOfSshItsOwn) {
  EXPECT_EQ(printed_by("sh -c " + shell_quoted(node_script({"sh", "-c", "exit 255"})) + "; echo $?"), "254\n");
  EXPECT_EQ(printed_by("sh -c " + shell_quoted(node_script({"sh", "-c", "exit 7"})) + "; echo $?"), "7\n");
}

}  // namespace
}  // namespace skidpad::machines
