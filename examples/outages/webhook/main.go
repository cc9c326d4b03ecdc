// Webhook is an admission webhook that allows everything, so a request fails only if it cannot be reached.
package main

import (
	"encoding/json"
	"log"
	"net/http"

	admissionv1 "k8s.io/api/admission/v1"
)

func allow(answer http.ResponseWriter, request *http.Request) {
	var review admissionv1.AdmissionReview
	if err := json.NewDecoder(request.Body).Decode(&review); err != nil || review.Request == nil {
		http.Error(answer, "expected an AdmissionReview", http.StatusBadRequest)
		return
	}
	review.Response = &admissionv1.AdmissionResponse{UID: review.Request.UID, Allowed: true}
	review.Request = nil
	answer.Header().Set("Content-Type", "application/json")
	if err := json.NewEncoder(answer).Encode(review); err != nil {
		log.Print(err)
	}
}

func main() {
	log.Fatal(http.ListenAndServeTLS(":9443", "/certs/tls.crt", "/certs/tls.key", http.HandlerFunc(allow)))
}
