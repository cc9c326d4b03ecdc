// Operator is a small operator on controller-runtime, which runs web servers for Website objects.
package main

import (
	"context"
	"errors"
	"flag"
	"log"
	"log/slog"
	"syscall"
	"time"

	"github.com/go-logr/logr"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/uuid"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/healthz"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

func run(ctx context.Context, ignoreLease bool) error {
	// A cache can be out of date, so watches only say when to reconcile.
	uncached := []client.Object{&corev1.ConfigMap{}, &appsv1.Deployment{}}
	if !planted[trustedCache] {
		uncached = append(uncached, &Website{})
	}
	server := ctrl.GetConfigOrDie()
	server.QPS, server.Burst = 10, 50
	manager, err := ctrl.NewManager(server, ctrl.Options{
		Client:                 client.Options{Cache: &client.CacheOptions{DisableFor: uncached}},
		HealthProbeBindAddress: ":8081",
		LeaderElection:         true,
		LeaderElectionID:       "website-operator",
		LeaseDuration:          ptr.To(6 * time.Second),
		RenewDeadline:          ptr.To(4 * time.Second),
		RetryPeriod:            ptr.To(time.Second),
		Controller:             config.Controller{NeedLeaderElection: ptr.To(!ignoreLease), SkipNameValidation: ptr.To(planted[leaderForever])},
	})
	if err != nil {
		return err
	}
	if err := manager.AddReadyzCheck("ping", healthz.Ping); err != nil {
		return err
	}
	identity := ""
	if planted[leaderForever] {
		identity = string(uuid.NewUUID())
	}
	events := predicate.Funcs{CreateFunc: func(event.CreateEvent) bool { return !planted[edgeTriggered] }}
	err = ctrl.NewControllerManagedBy(manager).
		For(&Website{}).
		Owns(&corev1.ConfigMap{}).
		Owns(&appsv1.Deployment{}, builder.WithPredicates(events)).
		Complete(reconcile.AsReconciler(manager.GetClient(), reconciler{manager.GetClient(), manager.GetCache(), identity}))
	if err != nil {
		return err
	}
	return manager.Start(ctx)
}

func main() {
	ignoreLease := flag.Bool("ignore-lease", false, "a deliberate mistake: reconcile whether or not this replica holds the Lease")
	flag.Func("mistakes", "deliberate mistakes from mistakes.go, separated by commas", plant)
	flag.Parse()
	ctrl.SetLogger(logr.FromSlogHandler(slog.Default().Handler()))
	addWebsites(scheme.Scheme)
	ctx := ctrl.SetupSignalHandler()
	err := run(ctx, *ignoreLease)
	if planted[leaderForever] && err != nil && err.Error() == "leader election lost" {
		log.Print("Restarting the manager: ", err)
		// The old manager closes its ports only after Start has returned.
		for err = run(ctx, true); errors.Is(err, syscall.EADDRINUSE); err = run(ctx, true) {
			time.Sleep(50 * time.Millisecond)
		}
	}
	if err != nil {
		log.Fatal(err)
	}
}
