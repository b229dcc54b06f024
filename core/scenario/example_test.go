package scenario_test

import (
	"fmt"
	"log"

	"controllerscope/core/kafka/events"
	"controllerscope/core/scenario"
	"controllerscope/core/trace/view"
)

// This example crashes the leader of a partition, and reads the new one from ZooKeeper.
func Example() {
	const script = `
		broker start 0
		until idle
		broker start 1
		broker start 2
		until idle
		topic create orders [2,1,0]
		until idle
		broker crash 2
		until idle`

	run, err := scenario.Start(scenario.Inputs{Script: script}, scenario.Options{Record: true})
	if err != nil {
		log.Fatal(err)
	}
	defer run.Close()
	if err := run.Finish(); err != nil {
		log.Fatal(err)
	}

	partition, _ := view.StoredState(run.Doc(), "orders-0")
	fmt.Println("controller:", run.ActiveController())
	fmt.Println("leader:", partition.Leader, "ISR:", partition.ISR)
	// Output:
	// controller: 0
	// leader: 1 ISR: [1 0]
}

// This example lists the state transitions that a crash causes. The setup is not part of the trace.
func Example_transitions() {
	inputs := scenario.Inputs{
		Setup: `
			broker start 0
			until idle
			broker start 1
			until idle
			topic create orders [1,0]
			until idle`,
		Script: `
			broker crash 1
			until idle`,
	}
	run, err := scenario.Start(inputs, scenario.Options{Record: true})
	if err != nil {
		log.Fatal(err)
	}
	defer run.Close()
	if err := run.Finish(); err != nil {
		log.Fatal(err)
	}

	for _, event := range run.Trace().Events {
		switch change := event.Data.(type) {
		case events.PartitionStateChanged:
			fmt.Println(event.Entity, change.From, "→", change.To)
		case events.ReplicaStateChanged:
			fmt.Println(event.Entity, change.From, "→", change.To)
		}
	}
	// Output:
	// orders-0 OnlinePartition → OfflinePartition
	// orders-0 OfflinePartition → OnlinePartition
	// orders-0@1 OnlineReplica → OfflineReplica
}

// Without recording, a run is much faster, but has neither a trace nor a state document.
func ExampleOptions() {
	run, err := scenario.Start(scenario.Inputs{Setup: "broker start 1\nuntil idle"}, scenario.Options{})
	if err != nil {
		log.Fatal(err)
	}
	defer run.Close()
	fmt.Println("controller:", run.ActiveController())
	// Output: controller: 1
}
