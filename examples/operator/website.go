package main

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// Website is one page and the web servers that serve it.
type Website struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`
	Spec              WebsiteSpec   `json:"spec"`
	Status            WebsiteStatus `json:"status"`
}

// WebsiteSpec is what a user asks for.
type WebsiteSpec struct {
	Page     string `json:"page"`
	Replicas int32  `json:"replicas"`
	Public   bool   `json:"public"`
}

// WebsiteStatus is what the operator has observed.
type WebsiteStatus struct {
	ObservedGeneration int64              `json:"observedGeneration,omitempty"`
	ReadyReplicas      int32              `json:"readyReplicas"`
	Reporter           string             `json:"reporter,omitempty"`
	Conditions         []metav1.Condition `json:"conditions,omitempty"`
}

// WebsiteList is a list of Websites.
type WebsiteList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []Website `json:"items"`
}

func (site *Website) clone() *Website {
	clone := *site
	site.DeepCopyInto(&clone.ObjectMeta)
	clone.Status.Conditions = slices.Clone(site.Status.Conditions)
	return &clone
}

// DeepCopyObject implements runtime.Object.
func (site *Website) DeepCopyObject() runtime.Object { return site.clone() }

// DeepCopyObject implements runtime.Object.
func (list *WebsiteList) DeepCopyObject() runtime.Object {
	clone := &WebsiteList{TypeMeta: list.TypeMeta, ListMeta: *list.DeepCopy()}
	for _, site := range list.Items {
		clone.Items = append(clone.Items, *site.clone())
	}
	return clone
}

func addWebsites(scheme *runtime.Scheme) {
	version := schema.GroupVersion{Group: "example.com", Version: "v1"}
	scheme.AddKnownTypes(version, &Website{}, &WebsiteList{})
	metav1.AddToGroupVersion(scheme, version)
}
