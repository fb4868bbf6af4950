//go:build !linux

package main

import "log"

func main() { log.Fatal("processors only runs on Linux") }
