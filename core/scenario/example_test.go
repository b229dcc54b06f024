package scenario_test

import (
	"fmt"
	"log"

	"controllerscope/core/kafka/state"
	"controllerscope/core/scenario"
	"controllerscope/core/zk/zkmem"
)

// This example kills the leader of a partition and prints the controller's choice of a new one.
func Example() {
	const script = `
		broker start 0
		until idle
		broker start 1
		broker start 2
		until idle
		topic create orders [2,1,0]
		until idle
		broker kill 2
		until idle`

	run, err := scenario.Start(
		scenario.Inputs{Script: script, Seed: 1},
		scenario.Options{Store: zkmem.New(zkmem.Options{}), Record: true})
	if err != nil {
		log.Fatal(err)
	}
	defer run.Close()
	if err := run.Finish(); err != nil {
		log.Fatal(err)
	}

	fmt.Println("controller:", run.ActiveController())
	fmt.Println(state.Znode("/brokers/topics/orders/partitions/0/state").Data().Get(run.Doc()))
	// Output:
	// controller: 0
	// {"controller_epoch":1,"leader":1,"version":1,"leader_epoch":1,"isr":[1,0]}
}
