#include "harness/operators/baseline/plain_texts.hpp"

#include "harness/operators/baseline/dates.hpp"

namespace skidpad::operators {

using runtime::list_at;
using runtime::text_at;

namespace {

std::string network_of(const std::string& address) { return address.substr(0, address.find('.', address.find('.') + 1)); }

}  // namespace

void PlainTexts::know(const history::ObjectState& state, const Json& object, const std::string& pattern) {
  stand_ins_[text_at(object, {"metadata", "uid"})] = "<uid of " + pattern + ">";
  if (state.resource == "pods" && !runtime::bool_at(object, {"spec", "hostNetwork"})) {
    know_address(text_at(object, {"status", "podIP"}), pattern);
  }
  if (state.resource == "services") know_address(text_at(object, {"spec", "clusterIP"}), pattern);
  if (state.resource == "nodes") {
    for (const Json& address : list_at(object, {"status", "addresses"})) know_address(text_at(address, {"address"}), pattern);
    know_address(text_at(object, {"spec", "podCIDR"}), pattern);
  }
  const auto words = words_of_name(state.name), masks = words_of_name(std::string_view(pattern).substr(pattern.find_last_of(" /") + 1));
  for (std::size_t index = 0; index < words.size() && words.size() == masks.size(); ++index) {
    if (words[index] != masks[index] && words[index].size() >= 4) generated_.emplace(words[index], masks[index]);
  }
  if (runtime::WallTime created; runtime::parse_rfc3339(text_at(object, {"metadata", "creationTimestamp"}), created)) {
    now_ = std::max(now_, created);
  }
}

std::string PlainTexts::of(std::string_view text, std::vector<PlainDate>* dates) const {
  static const RE2 chosen(R"(-?([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})|\b(\d{1,3}(?:\.\d{1,3}){3})\b|)"
                          R"(\b(2\d{3})(?:[-/]\d\d[-/]\d\d(?:[T _-]\d\d(?:[-:.]\d\d){1,2})?|[01]\d[0-3]\d[Tt_-]?\d{4,6})(?:\.\d+)?(?:Z|)"
                          R"( ?[-+]\d\d:?\d\d)?(?: UTC)?(?: m=[-+\d.]+)?|)"
                          R"(\b(\d{10})(?:\d{3}){0,3}(?:\.\d+)?\b|((?:\w{3},? +(?:\d\d \w{3} \d{4}|\w{3} +\d+) )\d\d:\d\d:\d\d)|)"
                          R"(\b(?:worker|control-plane)-\d+\b|kube-api-access-\w{5}\b|-[4-9bcdf]{6,10}\b)");
  std::string plain;
  std::size_t from = 0;
  for (re2::StringPiece found[6]; chosen.Match(text, from, text.size(), RE2::UNANCHORED, found, 6);) {
    if (!found[1].empty()) found[0] = found[1];  // with the hyphen, its first digits cannot be taken for a hash
    const auto begin = std::size_t(found[0].data() - text.data());
    const std::string replacement = stand_in(found);
    plain += without_generated(text.substr(from, begin - from)) + replacement;
    if (dates != nullptr) note_date(found[0], found[4], replacement == "<time>", *dates);
    from = begin + found[0].size();
  }
  return plain + without_generated(text.substr(from));
}

void PlainTexts::know_address(const std::string& address, const std::string& pattern) {
  stand_ins_[address] = "<address of " + pattern + ">";
  networks_.insert(network_of(address));
}

void PlainTexts::note_date(re2::StringPiece whole, re2::StringPiece unix_time, bool is_masked, std::vector<PlainDate>& dates) const {
  const std::int64_t now = now_.time_since_epoch() / std::chrono::seconds(1);
  if (!unix_time.empty()) dates.push_back({std::stoll(std::string(unix_time)), now, is_masked});
  else if (const auto at = is_masked ? seconds_of_date(std::string(whole), now) : std::nullopt) dates.push_back({*at, now, true});
}

/// Addresses outside the cluster and times long ago are configured values, and are kept.
std::string PlainTexts::stand_in(const re2::StringPiece (&found)[6]) const {
  const auto& [whole, uid, address, year, unix_time, spelled_time] = found;
  const std::string text(whole);
  if (const auto known = stand_ins_.find(text); known != stand_ins_.end()) return known->second;
  if (!uid.empty()) return "<another uid>";
  if (!address.empty()) return networks_.contains(network_of(text)) ? "<another address>" : text;
  if (!year.empty()) return std::string(year) >= runtime::format_rfc3339(now_ - std::chrono::days(2)).substr(0, 4) ? "<time>" : text;
  if (!unix_time.empty()) {
    return std::abs(std::stoll(std::string(unix_time)) - now_.time_since_epoch() / std::chrono::seconds(1)) < 2 * 86400 ? "<time>" : text;
  }
  return spelled_time.empty() ? without_chosen_parts(text) : "<time>";
}

std::string PlainTexts::without_generated(std::string_view text) const {
  std::string plain;
  for (const std::string_view word : words_of_name(text)) {
    const auto found = generated_.find(word);
    plain += found == generated_.end() ? word : std::string_view(found->second);
  }
  return plain;
}

void PlainTexts::know_given(const Json& settings) {
  const Json leaves = settings.flatten();
  for (const Json& value : leaves) {
    if (value.is_number_integer()) given_numbers_.insert(value.dump());
    const std::string text = text_at(value, {});
    if (std::vector<PlainDate> dates; !text.empty() && text.find('\n') == std::string::npos && of(text, &dates) != text && dates.empty()) {
      given_texts_.insert(text);
    }
  }
}

std::vector<std::string> PlainTexts::given_in(const std::string& path, const std::string& text) const {
  if (path.ends_with("odePort")) return given_numbers_.contains(text) ? std::vector{text} : std::vector<std::string>();
  std::vector<std::string> found;
  std::ranges::copy_if(given_texts_, std::back_inserter(found),
                       [&text](const std::string& given) { return text.find(given) != std::string::npos; });
  return found;
}

}  // namespace skidpad::operators
