package capture

import (
	"net/netip"
	"strings"

	"statefulsim/controller/kinds"
	"statefulsim/controller/lazy"
)

// addresses replaces IP addresses. Of an address only the bits stay at which it parts from another, so addresses stay different, in their order,
// and inside or outside of each network.
type addresses struct {
	seen  map[netip.Prefix]bool // all beginnings of the addresses and networks
	names map[string]string     // nil while they are collected
}

// withOtherAddresses returns objects with other addresses, and the replacement of each.
func withOtherAddresses(objects []kinds.Object) ([]kinds.Object, map[string]string) {
	a, hidden := &addresses{seen: map[netip.Prefix]bool{}}, make([]kinds.Object, len(objects))
	c := copier{change: a.change}
	for _, a.names = range []map[string]string{nil, {}} {
		for i, obj := range objects {
			hidden[i] = c.object(obj)
		}
	}
	return hidden, a.names
}

func (a *addresses) change(of class, text string) string {
	if colon := strings.LastIndex(text, ":"); of == asImage && colon > strings.LastIndex(text, "/") {
		return a.text(text[:colon]) + text[colon:] // a tag may be a version of four numbers
	}
	return a.text(text)
}

// maybeAddress matches IPv4, also as AWS writes it in the names of nodes, and IPv6.
var maybeAddress = lazy.Regexp(`\b(ip|ec2)(-\d+){4}|(\d+(\.\d+){3,}|\b[0-9a-fA-F]{1,4}(:[0-9a-fA-F]{0,4}){2,7})(/\d+)?`)

func (a *addresses) text(text string) string {
	return maybeAddress.ReplaceAllStringFunc(text, func(found string) string {
		if prefix, dashed, is := strings.Cut(found, "-"); is {
			return prefix + "-" + strings.ReplaceAll(a.text(strings.ReplaceAll(dashed, "-", ".")), ".", "-")
		}
		old, _, _ := strings.Cut(found, "/")
		address, err := netip.ParseAddr(old)
		if err != nil || !address.IsGlobalUnicast() { // loopback and the like mean the same everywhere
			return found
		}
		network, err := netip.ParsePrefix(found)
		if err != nil || network != network.Masked() {
			network = netip.PrefixFrom(address, address.BitLen())
		}
		other := a.other(network).String()
		if a.names != nil && network.IsSingleIP() {
			a.names[old] = other
		}
		return other + found[len(old):]
	})
}

// other notes a network or an address, and returns its replacement, which is final once all are noted.
func (a *addresses) other(network netip.Prefix) netip.Addr {
	filler := "10.85.85.85"
	if network.Addr().Is6() {
		filler = "fd55:5555:5555:5555:5555:5555:5555:5555"
	}
	bits, old := netip.MustParseAddr(filler).AsSlice(), network.Addr().AsSlice()
	for i := range network.Bits() {
		at, bit := i/8, byte(0x80)>>(i%8)
		a.seen[beginning(old, i+1)] = true
		old[at] ^= bit
		parts := a.seen[beginning(old, i+1)]
		if old[at] ^= bit; parts {
			bits[at] = bits[at]&^bit | old[at]&bit
		}
	}
	return beginning(bits, network.Bits()).Addr()
}

func beginning(bytes []byte, bits int) netip.Prefix {
	address, _ := netip.AddrFromSlice(bytes) // they are those of an address
	return netip.PrefixFrom(address, bits).Masked()
}
