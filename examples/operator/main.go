// Operator is a small operator on controller-runtime, which runs web servers for Website objects.
package main

import (
	"flag"
	"log"
	"log/slog"
	"time"

	"github.com/go-logr/logr"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/healthz"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

func run(ignoreLease bool) error {
	addWebsites(scheme.Scheme)
	manager, err := ctrl.NewManager(ctrl.GetConfigOrDie(), ctrl.Options{
		HealthProbeBindAddress: ":8081",
		LeaderElection:         true,
		LeaderElectionID:       "website-operator",
		LeaseDuration:          ptr.To(6 * time.Second),
		RenewDeadline:          ptr.To(4 * time.Second),
		RetryPeriod:            ptr.To(time.Second),
		Controller:             config.Controller{NeedLeaderElection: ptr.To(!ignoreLease)},
	})
	if err != nil {
		return err
	}
	if err := manager.AddReadyzCheck("ping", healthz.Ping); err != nil {
		return err
	}
	err = ctrl.NewControllerManagedBy(manager).
		For(&Website{}).
		Owns(&corev1.ConfigMap{}).
		Owns(&appsv1.Deployment{}).
		Complete(reconcile.AsReconciler(manager.GetClient(), reconciler{manager.GetClient()}))
	if err != nil {
		return err
	}
	return manager.Start(ctrl.SetupSignalHandler())
}

func main() {
	ignoreLease := flag.Bool("ignore-lease", false, "a deliberate mistake: reconcile whether or not this replica holds the Lease")
	flag.Parse()
	ctrl.SetLogger(logr.FromSlogHandler(slog.Default().Handler()))
	if err := run(*ignoreLease); err != nil {
		log.Fatal(err)
	}
}
