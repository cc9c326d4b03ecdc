package main

import (
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// reconciler keeps a ConfigMap and a Deployment for each Website, and a route for each public one.
type reconciler struct {
	client.Client
	cache    client.Reader
	identity string
}

func (r reconciler) Reconcile(ctx context.Context, site *Website) (ctrl.Result, error) {
	if !site.DeletionTimestamp.IsZero() {
		return ctrl.Result{}, r.withdraw(ctx, site)
	}
	page := &corev1.ConfigMap{}
	if err := r.keep(ctx, site, page, func() { page.Data = map[string]string{"index.html": site.Spec.Page} }); err != nil {
		return ctrl.Result{}, err
	}
	servers := &appsv1.Deployment{}
	if err := r.keep(ctx, site, servers, func() { describeServers(site, servers) }); err != nil {
		return ctrl.Result{}, err
	}
	route := r.withdraw
	if site.Spec.Public {
		route = r.publish
	}
	if err := route(ctx, site); err != nil {
		return ctrl.Result{}, err
	}
	return ctrl.Result{}, r.report(ctx, site, servers)
}

// keep creates or updates an object that belongs to the Website and has its name.
func (r reconciler) keep(ctx context.Context, site *Website, object client.Object, describe func()) error {
	object.SetNamespace(site.Namespace)
	object.SetName(site.Name)
	_, err := ctrl.CreateOrUpdate(ctx, r.Client, object, func() error {
		// SetControllerReference compares only names, and the cache can still hold a deleted Website of this name.
		if owner := metav1.GetControllerOf(object); owner != nil && owner.UID != site.UID {
			return fmt.Errorf("%s belongs to another Website", object.GetName())
		}
		describe()
		return ctrl.SetControllerReference(site, object, r.Scheme())
	})
	return err
}

func describeServers(site *Website, servers *appsv1.Deployment) {
	servers.Spec.Replicas = &site.Spec.Replicas
	if !servers.CreationTimestamp.IsZero() {
		return // The rest never changes, and now holds the API server's defaults.
	}
	labels := map[string]string{"example.com/website": site.Name}
	page := &corev1.ConfigMapVolumeSource{LocalObjectReference: corev1.LocalObjectReference{Name: site.Name}}
	servers.Spec.Selector = &metav1.LabelSelector{MatchLabels: labels}
	servers.Spec.Template.Labels = labels
	servers.Spec.Template.Spec = corev1.PodSpec{
		Volumes: []corev1.Volume{{Name: "page", VolumeSource: corev1.VolumeSource{ConfigMap: page}}},
		Containers: []corev1.Container{{
			Name:         "nginx",
			Image:        "nginx:1.27",
			VolumeMounts: []corev1.VolumeMount{{Name: "page", MountPath: "/usr/share/nginx/html"}},
		}},
	}
}

// report writes the status only if it has changed, so that the operator comes to rest.
func (r reconciler) report(ctx context.Context, site *Website, servers *appsv1.Deployment) error {
	if planted[edgeTriggered] && r.cache.Get(ctx, client.ObjectKeyFromObject(servers), &appsv1.Deployment{}) != nil {
		return nil // The watch has not shown the Deployment yet, so it waits for the first change.
	}
	before := site.clone()
	ready := metav1.Condition{Type: "Ready", Status: metav1.ConditionFalse, Reason: "Starting", ObservedGeneration: site.Generation}
	ready.Message = fmt.Sprintf("%d of %d servers are ready", servers.Status.ReadyReplicas, site.Spec.Replicas)
	if servers.Status.ObservedGeneration == servers.Generation && servers.Status.ReadyReplicas == site.Spec.Replicas {
		ready.Status, ready.Reason = metav1.ConditionTrue, "Serving"
	}
	meta.SetStatusCondition(&site.Status.Conditions, ready)
	site.Status.ObservedGeneration = site.Generation
	site.Status.ReadyReplicas = servers.Status.ReadyReplicas
	site.Status.Reporter = r.identity
	if equality.Semantic.DeepEqual(before.Status, site.Status) {
		return nil
	}
	return r.Status().Update(ctx, site)
}
