package main

import (
	"fmt"
	"slices"
	"strings"
	"sync"
)

// A mistake is a deliberate bug for `skidpad explore` to find. None shows in an undisturbed run.
type mistake string

const (
	// The cleanup fails if the route is already gone. If the operator is killed halfway, its finalizer stays.
	strictCleanup mistake = "strict-cleanup"
	// The cleanup only logs a server error. If the deletion fails, the route is left behind.
	ignoredError mistake = "ignored-error"
	// A failed create is repeated at once, and must then succeed. If only the answer was lost, the operator panics.
	blindRetry mistake = "blind-retry"
	// The cached Website is trusted. With an old view, the operator deletes the route of a new Website of the same name.
	trustedCache mistake = "trusted-cache"
	// Only changes of a Deployment count. If it is already complete when first seen, the Website never becomes ready.
	edgeTriggered mistake = "edge-triggered"
	// A replica that has led once keeps working without the Lease. After it was frozen, two replicas fight over the status.
	leaderForever mistake = "leader-forever"
)

var planted = map[mistake]bool{}

// givenUp holds the UIDs of the Websites whose route ignoredError left behind. Otherwise, a second reconcile from a lagging cache could hide that mistake.
var givenUp sync.Map

func plant(names string) error {
	known := []mistake{strictCleanup, ignoredError, blindRetry, trustedCache, edgeTriggered, leaderForever}
	for name := range strings.SplitSeq(names, ",") {
		if !slices.Contains(known, mistake(name)) {
			return fmt.Errorf("expected some of %v", known)
		}
		planted[mistake(name)] = true
	}
	return nil
}
