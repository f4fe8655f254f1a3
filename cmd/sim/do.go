package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"statefulsim/sim/serve"
	"statefulsim/sim/serve/launch"
)

func doCommand() *cobra.Command {
	var server, kubeconfig, cluster string
	cmd := &cobra.Command{
		Use:   "do COMMAND…",
		Short: "Break a served cluster, or control its time",
		Long: `Send a command to the cluster that sim serve runs. It finds the server through
KUBECONFIG, and refuses a kubeconfig that sim serve did not write.

The faults are those of sim tui, such as kill, hang, crash, cut and heal.
These commands control the session:
  status       the time, the speed, the pods and the faults in force
  pause        stop time; requests are still answered
  resume       go on at the speed before the pause
  speed 100x   a factor, or full
  step 60s     let so much time pass at once
  stop         end the session, and save it

"kubeconfig NAMESPACE/NAME" prints a kubeconfig for a ServiceAccount. A program
that uses it may do only what the account's roles allow.

Flags of sim do come before the command.`,
		Example: `  sim do kill mysql-0
  sim do crash node-a-1 for 2m
  sim do heal all
  sim do step 10m
  sim do --context west stop kube-scheduler
  sim do stop`,
		Args: func(cmd *cobra.Command, args []string) error {
			if strings.TrimSpace(strings.Join(args, "")) == "" {
				return flagError(cmd, errors.New("do what? For example: sim do status, or sim do kill mysql-0"))
			}
			for _, word := range args[1:] {
				if flag, _, _ := strings.Cut(word, "="); args[0] != "kubectl" && (flag == "--kubeconfig" || flag == "--server") {
					return flagError(cmd, fmt.Errorf("%s must come before the command: sim do %s … %s", flag, flag, harmless(args[0])))
				}
			}
			return nil
		},
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 1 && args[0] == "help" {
				return cmd.Help()
			}
			client, current, err := launch.Find(server, cmp.Or(kubeconfig, os.Getenv("KUBECONFIG")))
			if err != nil {
				return err
			}
			if said := strings.Fields(asLine(args)); said[0] == "kubeconfig" {
				text, err := serve.AccountKubeconfig(client.URL, cmp.Or(cluster, current), strings.Join(said[1:], " "))
				if err == nil {
					_, err = cmd.OutOrStdout().Write(text)
				}
				return err
			}
			return send(cmd.Context(), cmd.OutOrStdout(), client, serve.Line{Text: asLine(args), Cluster: cmp.Or(cluster, current)})
		},
	}
	set := cmd.Flags()
	set.SetInterspersed(false)
	set.StringVar(&server, "server", "", "the `address` of the server, instead of a kubeconfig")
	set.StringVar(&kubeconfig, "kubeconfig", "", "the `file` that sim serve wrote, instead of KUBECONFIG")
	set.StringVar(&cluster, "context", "", "with several clusters: the `name` of one, instead of the current context")
	return cmd
}

// asLine joins the words of a command, and gives back the quotes that the shell has taken. A single word is a whole line.
func asLine(args []string) string {
	all := make([]string, len(args))
	for i, word := range args {
		switch {
		case len(args) == 1 || word != "" && !strings.ContainsAny(word, " \t\"'"):
			all[i] = word
		case strings.Contains(word, "'"):
			all[i] = `"` + word + `"`
		default:
			all[i] = "'" + word + "'"
		}
	}
	return strings.Join(all, " ")
}

// send carries out a line, and prints the reply.
func send(ctx context.Context, out io.Writer, client serve.Client, line serve.Line) error {
	reply, err := serve.Reply{Lines: []string{"The session ends."}}, error(nil)
	if strings.TrimSpace(line.Text) == "stop" { // with a component it is a fault
		err = client.Stop(ctx)
	} else {
		reply, err = client.Do(ctx, line)
	}
	if unreached := (*net.OpError)(nil); errors.As(err, &unreached) {
		return fmt.Errorf("no server answers at %s: start one with sim serve, and set KUBECONFIG as it says", client.URL)
	} else if err != nil {
		return err
	}
	for _, text := range reply.Lines {
		if _, err := fmt.Fprintln(out, harmless(text)); err != nil {
			return err
		}
	}
	return nil
}
