// Command ddsctl starts the exercises of "Designing Distributed Systems" as containers, sends traffic and injects
// failures, and shows everything live in the terminal. ARCHITECTURE.md describes the packages behind it.
package main

import (
	"os"

	"github.com/ddsctl/ddsctl/internal/cli"
)

func main() {
	os.Exit(cli.Main())
}
