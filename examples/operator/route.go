package main

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/runtime"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
)

// The routes of all public Websites are in one namespace. Owner references cannot cross namespaces, so a finalizer removes them.
const routeFinalizer = "example.com/route"

func routeOf(site *Website) *corev1.ConfigMap {
	return &corev1.ConfigMap{
		ObjectMeta: metav1.ObjectMeta{Namespace: "websites", Name: "route." + site.Namespace + "." + site.Name},
		Data:       map[string]string{"namespace": site.Namespace, "website": site.Name},
	}
}

func (r reconciler) publish(ctx context.Context, site *Website) error {
	if controllerutil.AddFinalizer(site, routeFinalizer) {
		if err := r.Update(ctx, site); err != nil {
			return err
		}
	}
	route := routeOf(site)
	if err := r.Get(ctx, client.ObjectKeyFromObject(route), &corev1.ConfigMap{}); !errors.IsNotFound(err) {
		return err
	}
	ctrl.LoggerFrom(ctx).Info("Creating the route")
	err := r.Create(ctx, route)
	if planted[blindRetry] && client.IgnoreAlreadyExists(err) != nil {
		runtime.Must(r.Create(ctx, route))
	}
	return err
}

func (r reconciler) withdraw(ctx context.Context, site *Website) error {
	if !controllerutil.RemoveFinalizer(site, routeFinalizer) {
		return nil
	}
	if _, isGivenUp := givenUp.Load(site.UID); isGivenUp {
		return r.Update(ctx, site)
	}
	ctrl.LoggerFrom(ctx).Info("Deleting the route")
	switch err := r.Delete(ctx, routeOf(site)); {
	case errors.IsNotFound(err):
		if planted[strictCleanup] {
			return err
		}
	case err != nil && planted[ignoredError]:
		ctrl.LoggerFrom(ctx).Error(err, "Cannot delete the route")
		givenUp.Store(site.UID, true)
	case err != nil:
		return err
	}
	return r.Update(ctx, site)
}
