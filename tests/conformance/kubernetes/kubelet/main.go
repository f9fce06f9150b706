// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0

// The kubelet's own code for exec and port-forward, with this computer as the one container.
//
//	kubelet-streams PORT CERTIFICATE KEY
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"os/exec"
	"time"

	"k8s.io/apimachinery/pkg/types"
	protocols "k8s.io/apimachinery/pkg/util/remotecommand"
	client "k8s.io/client-go/tools/remotecommand"
	"k8s.io/kubelet/pkg/cri/streaming/portforward"
	"k8s.io/kubelet/pkg/cri/streaming/remotecommand"
	utilexec "k8s.io/utils/exec"
)

type container struct{}

// With a terminal it only tells that terminal's size.
func (container) ExecInContainer(_ context.Context, _ string, _ types.UID, _ string, words []string, in io.Reader,
	out, errs io.WriteCloser, tty bool, sizes <-chan client.TerminalSize, _ time.Duration) error {
	if tty {
		size := <-sizes
		_, err := fmt.Fprintf(out, "%dx%d", size.Width, size.Height)
		return err
	}
	command := exec.Command(words[0], words[1:]...)
	command.Stdin, command.Stdout, command.Stderr = in, out, errs
	err := command.Run()
	if ended := (*exec.ExitError)(nil); errors.As(err, &ended) {
		return utilexec.CodeExitError{Err: err, Code: ended.ExitCode()}
	}
	return err
}

func (container) PortForward(_ context.Context, _ string, _ types.UID, port int32, stream io.ReadWriteCloser) error {
	connection, err := net.Dial("tcp4", fmt.Sprintf("127.0.0.1:%d", port))
	if err != nil {
		return err
	}
	go func() {
		io.Copy(connection, stream)
		connection.Close()
	}()
	io.Copy(stream, connection)
	return nil
}

func main() {
	http.HandleFunc("/exec/", func(w http.ResponseWriter, r *http.Request) {
		if options, err := remotecommand.NewOptions(r); err == nil {
			remotecommand.ServeExec(w, r, container{}, "pod", "", "c", r.URL.Query()["command"], options,
				time.Minute, time.Minute, protocols.SupportedStreamingProtocols)
		}
	})
	http.HandleFunc("/portForward/", func(w http.ResponseWriter, r *http.Request) {
		if options, err := portforward.NewV4Options(r); err == nil {
			portforward.ServePortForward(w, r, container{}, "pod", "", options, time.Minute, time.Minute,
				portforward.SupportedProtocols)
		}
	})
	log.Fatal(http.ListenAndServeTLS("127.0.0.1:"+os.Args[1], os.Args[2], os.Args[3], nil))
}
