// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0

// Talos's own judgement of a machine config, behind the arguments of `talosctl validate`,
// for a release whose talosctl is not at hand.
package main

import (
	"flag"
	"log"
	"os"

	"github.com/siderolabs/talos/pkg/machinery/config/configloader"
	"github.com/siderolabs/talos/pkg/machinery/config/validation"
)

type platform string

func (p platform) String() string        { return string(p) }
func (p platform) RequiresInstall() bool { return p == "metal" }
func (p platform) InContainer() bool     { return false }

func main() {
	mode := flag.String("mode", "cloud", "cloud or metal")
	path := flag.String("config", "", "the machine config")
	flag.Bool("strict", true, "warnings are errors; always on")
	if len(os.Args) < 2 || flag.CommandLine.Parse(os.Args[2:]) != nil {
		log.Fatal("usage: validate --mode MODE --config FILE")
	}
	config, err := configloader.NewFromFile(*path)
	if err == nil {
		_, err = config.Validate(platform(*mode), validation.WithLocal(), validation.WithStrict())
	}
	if err != nil {
		log.Fatal(err)
	}
}
