package main

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"runtime/debug"
	"strings"

	"github.com/spf13/cobra"

	"statefulsim/sim/ui/web"
	"statefulsim/sim/ui/web/wasm"
)

// publishing has the flags of sim web.
type publishing struct {
	simulator string
	address   web.Address
	smallest  bool
	worker    bool // play lessons for the process that writes the site
}

func webCommand() *cobra.Command {
	var p publishing
	cmd := &cobra.Command{
		Use:   "web DIR",
		Short: "Write the simulator for the browser, as a folder of static files",
		Long: `Write the whole simulator as a web site, with the course and the manual. It
works from a disk, on any static host, and offline after the first visit.
Nothing is uploaded.

DIR must be new, empty, or written by this command before.

The simulator itself is WebAssembly, which this program does not contain. It is
taken from --simulator, or else from the installed package. In a clone it is
built with Go, which takes minutes the first time.`,
		Example: `  sim web site
  sim web site --smallest
  sim web site --simulator sim_1.2.0_web`,
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) != 1 || args[0] == "" {
				return flagError(cmd, errors.New("which directory? Name one for the site"))
			}
			return nil
		},
		ValidArgsFunction: cobra.FixedCompletions(nil, cobra.ShellCompDirectiveFilterDirs),
		RunE:              func(cmd *cobra.Command, args []string) error { return p.write(cmd, args[0]) },
	}
	cmd.Flags().StringVar(&p.simulator, "simulator", "", "take the simulator from this `path`: another site of this version, or the WebAssembly of cmd/web")
	cmd.Flags().Func("url", "the `address` at which the site will be published, for the picture in previews of links", addressInto(&p.address.Site))
	cmd.Flags().Func("repository", "the `address` of the repository on GitHub, for the manual", addressInto(&p.address.Repository))
	cmd.Flags().BoolVar(&p.smallest, "smallest", false, "compress a newly built simulator as the packages do, which takes minutes")
	workerFlag(cmd.Flags(), &p.worker)
	return cmd
}

// addressInto reads a flag that is the address of a directory. "" is none.
func addressInto(to *string) func(string) error {
	return func(given string) error {
		u, err := url.Parse(given)
		onTheWeb := err == nil && (u.Scheme == "https" || u.Scheme == "http") && u.Host != ""
		if given != "" && (!onTheWeb || strings.ContainsAny(given, "@?#")) {
			return errors.New("give an https address without a user, a query or a fragment")
		}
		*to = strings.TrimRight(u.String(), "/")
		return nil
	}
}

// write writes nothing until the whole site is complete.
func (p *publishing) write(cmd *cobra.Command, dir string) error {
	if p.worker {
		hosted, err := hostedCourse()
		if err != nil {
			return err
		}
		return playForSite(cmd, hosted)
	}
	makeRepeatable(cmd)
	if err := web.Vacant(dir); err != nil {
		return err
	}
	ctx, stop := interruptible(cmd.Context())
	defer stop()
	site, err := p.site(ctx)
	clearLine()
	switch {
	case ctx.Err() != nil:
		return interrupted("before the site was complete; nothing was written")
	case err != nil:
		return blamed(err, os.Args[1:])
	}
	if err := site.Write(dir); err != nil {
		return err
	}
	_, err = fmt.Fprintf(cmd.OutOrStdout(), "written; open %s in a browser\nto publish it, copy the folder to any static host\n%s\n",
		harmless(filepath.Join(dir, web.Index)), p.download(site.Download()))
	return err
}

// largeDownload is the size in bytes above which the user is told how to make the simulator smaller.
// The simulator of a package is below it, since that is already the smallest.
const largeDownload = 13e6

// download says how large the simulator is for a visitor.
func (p *publishing) download(bytes int) string {
	text := fmt.Sprintf("the simulator is a download of %.1f MB", float64(bytes)/1e6)
	if bytes > largeDownload && !p.smallest {
		text += "; a build with --smallest saves a fifth"
	}
	return text
}

// site makes all files of the site.
func (p *publishing) site(ctx context.Context) (*web.Site, error) {
	simulator, err := p.search().Find(ctx)
	if err != nil {
		return nil, err
	}
	site, err := web.New(simulator, p.address)
	if err != nil {
		return nil, err
	}
	site.Level = p.search().Level
	if err := addCourse(ctx, site); err != nil {
		return nil, err
	}
	return site, site.AddManual()
}

func (p *publishing) search() wasm.Search {
	s := wasm.Search{Given: p.simulator, Within: ".", Level: wasm.Quick, Progress: progressLine, Note: func(note string) {
		clearLine()
		tell(harmless(note))
	}}
	s.Program, _ = os.Executable() // without it no package is found
	if info, ok := debug.ReadBuildInfo(); ok {
		s.For = wasm.StampOf(info)
	}
	if p.smallest {
		s.Level = wasm.Smallest
	}
	return s
}
