#include "fakes/kube_apiserver/server/wrong_answers.hpp"

#include "harness/calls/test_orders.hpp"


namespace skidpad::fakes::kube_apiserver {
namespace {

constexpr std::string_view control_path = "/debug/wrong-answers/";

}  // namespace

bool WrongAnswers::concerns(const runtime::HttpRequest& request) const {
  if (calls::is_test_order(request, control_path)) return true;
  const auto wrong = by_address_.find(request.remote.address);
  return wrong != by_address_.end() && request.method == "GET" && request.peer.common_name == wrong->second.user;
}

Task<void> WrongAnswers::handle(const runtime::HttpRequest& request, runtime::HttpResponder& responder) {
  if (calls::is_test_order(request, control_path)) {
    (void)co_await responder.send(obey(request));
    co_return;
  }
  Wrong& wrong = by_address_.at(request.remote.address);
  runtime::HttpRequest instead = request;
  const RequestInfo info = parse_request_info(request.method, std::string(request.path()), runtime::parse_query(request.query()));
  if (info.is_resource && info.verb == "list") {
    ++wrong.misled_count;
    instead.target += (request.query().empty() ? "?" : "&") + wrong.lists;
  }
  if (info.is_resource && info.verb == "get" && !wrong.objects) instead.target = std::string(request.path()) + "-unknown";
  co_await server_.handle(instead, responder);
}

runtime::HttpResponse WrongAnswers::obey(const runtime::HttpRequest& request) {
  const std::string address(request.path().substr(control_path.size()));
  runtime::HttpResponse response;
  if (request.method == "PUT") {
    const auto told = runtime::parse_json(request.body);
    if (!told) {
      response.status = 400;
      return response;
    }
    by_address_[address] = Wrong{runtime::text_at(told.value(), {"user"}), runtime::text_at(told.value(), {"lists"}), runtime::bool_at(told.value(), {"objects"})};
  } else if (request.method == "DELETE") {
    by_address_.erase(address);
  } else {
    const auto wrong = by_address_.find(address);
    response.body = std::to_string(wrong == by_address_.end() ? 0 : wrong->second.misled_count);
  }
  return response;
}

}  // namespace skidpad::fakes::kube_apiserver
