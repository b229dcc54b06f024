// Command controllerscope runs the Kafka controller outside the browser: it plays lessons and
// scripts, runs live clusters, serves the site and grades exercises. The user guides are in docs.
package main

import (
	"os"

	"controllerscope/headless/internal/cli"
)

func main() {
	os.Exit(cli.Main())
}
