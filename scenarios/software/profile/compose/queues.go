package compose

import "fmt"

func natsOneCopy(in struct {
	Copies            int64
	Members           int
	ReplicasOfStreams []string
	ScalesStreams     bool
}) string {
	if in.Copies > 1 {
		return ""
	}
	if len(in.ReplicasOfStreams) > 0 {
		return fmt.Sprintf("these files create a stream with one replica (fix: --replicas=%d)", min(in.Members, 3))
	}
	existing := "new streams in place of the existing ones"
	if in.ScalesStreams {
		existing = "three replicas for each existing stream"
	}
	return "a new stream has one copy unless its creator asks for more " +
		"(fix: num_replicas: 3 in the clients, and " + existing + ")"
}

func rabbitOneCopy(in struct {
	Copies                               int64
	HasQuorumQueues, HasDefaultQueueType bool
}) string {
	if in.Copies > 1 {
		return ""
	}
	unless := "its client asks for a quorum queue"
	fix := "x-queue-type: quorum in the clients; rabbitmq.conf can set a default only since version 3.13.3"
	if !in.HasQuorumQueues {
		unless = "a policy mirrors it"
		fix = "a policy with ha-mode: all and ha-sync-mode: automatic; quorum queues need version 3.8"
	} else if in.HasDefaultQueueType {
		fix = "default_queue_type = quorum in rabbitmq.conf, or x-queue-type: quorum in the clients"
	}
	return fmt.Sprintf("a new queue is a classic queue with one copy unless %s (fix: %s)", unless, fix)
}

func rabbitEvenSplitNote(in struct{ Replicas int }) string {
	if in.Replicas%2 != 0 {
		return ""
	}
	return fmt.Sprintf("Run an odd number of nodes: a split into two halves pauses all %d.", in.Replicas)
}
