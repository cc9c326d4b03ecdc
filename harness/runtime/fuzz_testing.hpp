/// @file fuzz_testing.hpp
/// One property of a parser, tried in two ways: by libFuzzer (`./dev fuzz NAME`), and by the unit tests on seeded edits of its samples.
/// A file NAME_fuzzer.cpp beside the parser holds it:
///
///     // Instrumented: harness/runtime/time.cpp
///     SKIDPAD_FUZZ(time, {"1h2m3.5s", "300ms"}) {
///       ... what must hold for any `input`; throw or expect() where it does not ...
///       return whether the parser took it;
///     }
///
/// The first line names the sources, or a folder of them, that libFuzzer is to watch.
#pragma once

#include <array>
#include <fstream>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "harness/runtime/random.hpp"

namespace skidpad::fuzzing {

/// True if the parser took the input. Whatever it throws is a finding.
using Property = bool (*)(std::string_view input);
using Samples = std::vector<std::string>;

inline void expect(bool holds, const std::string& what) {
  if (!holds) throw std::logic_error(what);
}

}  // namespace skidpad::fuzzing

#ifdef SKIDPAD_FUZZING

namespace skidpad::fuzzing {

/// `--samples=FOLDER` writes the samples as files for libFuzzer's initial corpus, and ends the program.
inline int write_samples(int count, char** arguments, const Samples& samples) {
  constexpr std::string_view flag = "--samples=";
  if (count < 2 || !std::string_view(arguments[1]).starts_with(flag)) return 0;
  for (std::size_t i = 0; i < samples.size(); ++i) {
    std::ofstream(std::string(arguments[1]).substr(flag.size()) + "/" + std::to_string(i), std::ios::binary) << samples[i];
  }
  std::exit(0);
}

}  // namespace skidpad::fuzzing

#define SKIDPAD_FUZZ(name, ...)                                                       \
  static bool fuzz_##name(std::string_view input);                                    \
  extern "C" int LLVMFuzzerInitialize(int* count, char*** arguments) {                \
    return ::skidpad::fuzzing::write_samples(*count, *arguments, __VA_ARGS__);        \
  }                                                                                   \
  extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) { \
    fuzz_##name(std::string_view(reinterpret_cast<const char*>(data), size));         \
    return 0;                                                                         \
  }                                                                                   \
  static bool fuzz_##name([[maybe_unused]] std::string_view input)

#else

#include <gtest/gtest.h>

#include "harness/runtime/run_count_testing.hpp"

namespace skidpad::fuzzing {

/// Makes one to four edits: changes bytes, cuts or doubles pieces, copies pieces from another sample, or inserts text that often breaks
/// parsers.
inline std::string edited(const Samples& samples, runtime::Random& random) {
  static const std::array<std::string, 26> stumbling_blocks{"\n",
                                                            "\r\n",
                                                            "\t",
                                                            " ",
                                                            ",",
                                                            ":",
                                                            "=",
                                                            "\"",
                                                            "'",
                                                            "\\",
                                                            "#",
                                                            "-",
                                                            "[",
                                                            "]",
                                                            "{",
                                                            "}",
                                                            "(",
                                                            ")",
                                                            "0",
                                                            "-1",
                                                            "1e999",
                                                            "9223372036854775808",
                                                            std::string(1, '\0'),
                                                            "\xEF\xBB\xBF",
                                                            "\xFF",
                                                            std::string(300, '[')};
  std::string text = samples[random.below(samples.size())];
  for (std::uint64_t edits = 1 + random.below(4); edits > 0; --edits) {
    const std::size_t at = random.below(text.size() + 1);
    const std::size_t length = std::min<std::size_t>(random.below(12), text.size() - at);
    const std::string& other = samples[random.below(samples.size())];
    switch (random.below(5)) {
      case 0:
        if (at < text.size()) text[at] = static_cast<char>(random.below(256));
        break;
      case 1: text.erase(at, length); break;
      case 2: text.replace(at, length, stumbling_blocks[random.below(stumbling_blocks.size())]); break;
      case 3: text.insert(random.below(text.size() + 1), text.substr(at, length * 4)); break;
      case 4: text.insert(at, other.substr(random.below(other.size() + 1), random.below(40))); break;
    }
  }
  return text;
}

inline void try_edits(Property property, const Samples& samples) {
  runtime::Random random(20'261'221);
  const int rounds = runtime::run_count(SKIDPAD_SANITIZED ? 300 : 1'500, 20'000, 3'000);
  int taken = 0;
  for (int round = -static_cast<int>(samples.size()); round < rounds; ++round) {
    const std::string input = round < 0 ? samples[static_cast<std::size_t>(-round - 1)] : edited(samples, random);
    try {
      const bool took = property(input);
      taken += took ? 1 : 0;
      EXPECT_TRUE(took || round >= 0) << "a sample is refused: " << input;
    } catch (const std::exception& finding) {
      ADD_FAILURE() << finding.what() << "\nround " << round << ", input: " << ::testing::PrintToString(input);
      return;
    }
  }
  EXPECT_GT(taken, rounds / 100) << "edits too wild to tell anything about good inputs";
}

}  // namespace skidpad::fuzzing

#define SKIDPAD_FUZZ(name, ...)                                                   \
  static bool fuzz_##name(std::string_view input);                                \
  TEST(Fuzzed, name) { ::skidpad::fuzzing::try_edits(fuzz_##name, __VA_ARGS__); } \
  static bool fuzz_##name([[maybe_unused]] std::string_view input)

#endif
