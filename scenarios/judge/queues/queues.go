// Package queues reads the unfinished work of the book's queues, barriers and event handlers from their statistics.
package queues

import "github.com/ddsctl/ddsctl/runtime/telemetry"

// QueueBacklog is the statistic with the unfinished items of a work queue.
const QueueBacklog = "workqueue_backlog"

// backlogs are the statistics that count unfinished work.
var backlogs = []string{QueueBacklog, "join_waiting", "event_pending"}

// Backlog returns the number of unfinished items in a node.
func Backlog(n telemetry.Node) (items float64) {
	for _, name := range backlogs {
		items += n.Stats[name]
	}
	return items
}

// Batch is the number of waiting items that a burst or a batch explains.
const Batch = 20

// longWait is the number of seconds from which work has waited too long.
const longWait = 10

// PilesUp reports whether a node is a work queue in which more items wait than a burst or a batch explains.
func PilesUp(n telemetry.Node) bool {
	return n.Stats["workqueue_waiting"] >= max(Batch, longWait*n.Stats["workqueue_arrival_rate"])
}
