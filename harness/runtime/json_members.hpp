/// @file json_members.hpp
/// The members of a JSON object, in the order of their keys. A simulated cluster spends a fifth of its time reading, copying and freeing
/// small objects, and most of that is waiting for memory. So members that are created together share one allocation, whereas std::map
/// allocates each separately.
/// Promise: as with std::map, references and iterators stay valid until their member is erased, and a lookup in a large object takes
/// logarithmic time. The flat maps of libraries do not keep the first promise, on which `object["a"] = object["b"]` relies.
#pragma once

#include <algorithm>
#include <compare>
#include <cstdint>
#include <iterator>
#include <map>
#include <memory>
#include <string_view>
#include <utility>
#ifdef SKIDPAD_ASAN
#include <sanitizer/asan_interface.h>
#endif

namespace skidpad {

// NOLINTBEGIN(readability-identifier-naming): the JSON library asks for the names of the standard's containers
template <class Key, class Value, class...>
class Members {
  struct Node;

  template <class Member>
  class Iterator {
   public:
    using iterator_category = std::bidirectional_iterator_tag;
    using value_type = std::remove_const_t<Member>;
    using difference_type = std::ptrdiff_t;
    using pointer = Member*;
    using reference = Member&;

    Iterator() = default;
    Iterator(const Members* owner, Node* node) : owner_(owner), node_(node) {}
    operator Iterator<const Member>() const { return {owner_, node_}; }

    Member& operator*() const { return node_->member; }
    Member* operator->() const { return &node_->member; }
    Iterator& operator++() {
      node_ = node_->next;
      return *this;
    }
    Iterator& operator--() {
      node_ = node_ == nullptr ? owner_->last() : owner_->last_before(node_->key());
      return *this;
    }
    Iterator operator++(int) { return std::exchange(*this, std::next(*this)); }
    Iterator operator--(int) { return std::exchange(*this, std::prev(*this)); }
    bool operator==(const Iterator& other) const { return node_ == other.node_; }

   private:
    const Members* owner_ = nullptr;
    Node* node_ = nullptr;
  };

 public:
  using key_type = Key;
  using mapped_type = Value;
  using value_type = std::pair<const Key, Value>;
  using size_type = std::size_t;
  using key_compare = std::less<>;
  using iterator = Iterator<value_type>;
  using const_iterator = Iterator<const value_type>;

  Members() = default;
  /// If a key is repeated, the last value wins.
  template <class Source>
  Members(Source from, Source to) : Members() {
    fill(from, static_cast<std::size_t>(std::distance(from, to)));
  }
  Members(const Members& other) : Members() {
    Node** link = &first_;
    allocate_block(other.size_);
    for (const Node* node = other.first_; node != nullptr; node = node->next) {
      *link = ::new (block_ + size_) Node{nullptr, node->member};
      link = &(*link)->next;
      ++size_;
    }
    index_if_large();
  }
  Members(Members&& other) noexcept { swap(other); }
  Members& operator=(Members other) noexcept {
    swap(other);
    return *this;
  }
  ~Members() {
    while (first_ != nullptr) destroy(std::exchange(first_, first_->next));
    if (block_ != nullptr) std::allocator<Node>().deallocate(block_, block_size_);
  }

  iterator begin() { return {this, first_}; }
  iterator end() { return {this, nullptr}; }
  const_iterator begin() const { return {this, first_}; }
  const_iterator end() const { return {this, nullptr}; }
  const_iterator cbegin() const { return begin(); }
  const_iterator cend() const { return end(); }
  bool empty() const { return size_ == 0; }
  std::size_t size() const { return size_; }
  std::size_t max_size() const { return UINT32_MAX; }

  iterator find(std::string_view key) { return {this, node_of(key)}; }
  const_iterator find(std::string_view key) const { return {this, node_of(key)}; }
  std::size_t count(std::string_view key) const { return node_of(key) == nullptr ? 0 : 1; }

  /// Constructs nothing if the key exists, because the library's object["key"] calls this.
  template <class Name, class Content>
  std::pair<iterator, bool> emplace(Name&& key, Content&& content) {
    if (Node* const found = node_of(key)) return {{this, found}, false};
    return {{this, add(Key(std::forward<Name>(key)), Value(std::forward<Content>(content)))}, true};
  }
  Value& operator[](std::string_view key) { return emplace(key, nullptr).first->second; }
  std::pair<iterator, bool> insert(const value_type& member) { return emplace(member.first, member.second); }
  template <class Source>
  void insert(Source from, Source to) {
    for (; from != to; ++from) insert(*from);
  }

  iterator erase(iterator member) {
    Node*& link = link_after(last_before(member->first));
    if (index_) index_->erase(member->first);
    destroy(std::exchange(link, link->next));
    --size_;
    return {this, link};
  }
  iterator erase(iterator from, iterator to) {
    while (from != to) from = erase(from);
    return to;
  }
  void clear() { *this = Members(); }
  void swap(Members& other) noexcept {
    std::swap(first_, other.first_);
    std::swap(block_, other.block_);
    std::swap(index_, other.index_);
    std::swap(size_, other.size_);
    std::swap(block_size_, other.block_size_);
  }

  bool operator==(const Members& other) const { return size_ == other.size_ && std::equal(begin(), end(), other.begin()); }
  std::partial_ordering operator<=>(const Members& other) const {
    return std::lexicographical_compare_three_way(begin(), end(), other.begin(), other.end());
  }

 private:
  static constexpr std::size_t unindexed_max = 32;

  struct Node {
    Node* next;
    value_type member;
    std::string_view key() const { return member.first; }
  };

  /// Most keys differ in their first letter.
  static bool is_before(std::string_view a, std::string_view b) {
    if (a.empty() || b.empty() || a.front() == b.front()) return a < b;
    return static_cast<unsigned char>(a.front()) < static_cast<unsigned char>(b.front());
  }

  Node* node_of(std::string_view key) const {
    if (index_) [[unlikely]] {
      return indexed_node_of(key);
    }
    Node* node = first_;
    while (node != nullptr &&
           (node->key().size() != key.size() || (!key.empty() && node->key().front() != key.front()) || node->key() != key)) {
      node = node->next;
    }
    return node;
  }
  [[gnu::noinline]] Node* indexed_node_of(std::string_view key) const {
    const auto found = index_->find(key);
    return found == index_->end() ? nullptr : found->second;
  }
  /// Null if there is none, as for last().
  Node* last_before(std::string_view key) const {
    if (index_) {
      const auto after = index_->lower_bound(key);
      return after == index_->begin() ? nullptr : std::prev(after)->second;
    }
    Node* before = nullptr;
    for (Node* node = first_; node != nullptr && is_before(node->key(), key); node = node->next) before = node;
    return before;
  }
  Node* last() const {
    Node* node = index_ && size_ > 0 ? index_->rbegin()->second : first_;
    while (node != nullptr && node->next != nullptr) node = node->next;
    return node;
  }
  Node*& link_after(Node* node) { return node == nullptr ? first_ : node->next; }

  [[gnu::noinline]] Node* add(Key&& key, Value&& value) {
    Node* const before = last_before(key);
    return link(before, new Node{nullptr, {std::move(key), std::move(value)}});
  }
  Node* link(Node* before, Node* node) {
    node->next = std::exchange(link_after(before), node);
    ++size_;
    if (index_) index_->emplace_hint(index_->end(), node->key(), node);
    index_if_large();
    return node;
  }
  template <class Source>
  void fill(Source from, std::size_t count) {
    allocate_block(count);
    for (Node* last = nullptr; count > 0; ++from, --count) {
      auto&& member = *from;
      const bool is_last = last == nullptr || is_before(last->key(), member.first);  // keys mostly come sorted
      if (Node* const equal = is_last ? nullptr : node_of(member.first)) {
        equal->member.second = std::forward<decltype(member)>(member).second;
        continue;
      }
      Node* const before = is_last ? last : last_before(member.first);
      Node* const node =
          link(before, ::new (block_ + size_) Node{nullptr, value_type(member.first, std::forward<decltype(member)>(member).second)});
      if (is_last) last = node;
    }
  }
  void allocate_block(std::size_t count) {
    if (count > 0) block_ = std::allocator<Node>().allocate(count);
    block_size_ = static_cast<std::uint32_t>(count);
  }
  void index_if_large() {
    if (size_ > unindexed_max && !index_) make_index();
  }
  [[gnu::noinline]] void make_index() {
    auto index = std::make_unique<std::map<std::string_view, Node*>>();
    for (Node* node = first_; node != nullptr; node = node->next) index->emplace_hint(index->end(), node->key(), node);
    index_ = std::move(index);
  }
  void destroy(Node* node) {
    const std::less<const Node*> is_below;
    if (is_below(node, block_) || !is_below(node, block_ + block_size_)) return delete node;
    node->~Node();
#ifdef SKIDPAD_ASAN
    ASAN_POISON_MEMORY_REGION(node, sizeof(Node));
#endif
  }

  Node* first_ = nullptr;
  Node* block_ = nullptr;  ///< holds the members that were there from the start
  std::unique_ptr<std::map<std::string_view, Node*>> index_;
  std::uint32_t size_ = 0, block_size_ = 0;
};
// NOLINTEND(readability-identifier-naming)

}  // namespace skidpad
