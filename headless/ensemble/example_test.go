package ensemble_test

import (
	"context"
	"fmt"
	"log"

	"controllerscope/core/kafka/events"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
	"controllerscope/headless/ensemble"
)

// The examples need a server, so they have no output to check here. TestExamplesInAnotherModule runs them.

// This example runs three brokers in real time, kills the controller, and follows the elections.
func ExampleStart() {
	ctx := context.Background()
	cluster, err := ensemble.Start(ctx, "localhost:2181/example", ensemble.Config{
		OnEvent: func(event *trace.Event) {
			if elected, ok := event.Data.(events.ControllerElected); ok {
				fmt.Println("broker", elected.Controller, "is the controller at epoch", elected.Epoch)
			}
		},
	})
	if err != nil {
		log.Fatal(err)
	}
	err = cluster.Run(ctx, `
		broker kill 0
		until controller[1].isActive or controller[2].isActive`, nil)
	if err != nil {
		log.Print(err)
	}
	if err := cluster.Stop(); err != nil {
		log.Fatal(err)
	}
}

// This example simulates the crash of a partition's leader, with its znodes on a real server.
func ExampleNewStore() {
	const script = `
		broker start 0
		until idle
		broker start 1
		until idle
		topic create orders [1,0]
		until idle
		broker crash 1
		until idle`

	store, err := ensemble.NewStore(context.Background(), "localhost:2181/example")
	if err != nil {
		log.Fatal(err)
	}
	run, err := scenario.Start(scenario.Inputs{Script: script}, scenario.Options{Store: store, Record: true})
	if err != nil {
		log.Fatal(err)
	}
	defer run.Close() // removes the znodes
	if err := run.Finish(); err != nil {
		log.Print(err)
		return
	}
	partition, _ := view.StoredState(run.Doc(), "orders-0")
	fmt.Println("leader:", partition.Leader, "ISR:", partition.ISR)
}
