package policy

import (
	"net/netip"
	"slices"

	networkingv1 "k8s.io/api/networking/v1"
)

// It is assumed that pods and nodes have private addresses (RFC 1918), unless a block names another range that is not public.
var (
	private  = prefixes("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16")
	reserved = prefixes("100.64.0.0/10", "169.254.0.0/16", "198.18.0.0/15", "240.0.0.0/4", "fc00::/7")
)

func prefixes(texts ...string) (all []netip.Prefix) {
	for _, text := range texts {
		if p, err := netip.ParsePrefix(text); err == nil {
			all = append(all, p.Masked())
		}
	}
	return all
}

// covers judges an ipBlock. Calico applies one to pods, too.
func covers(block *networkingv1.IPBlock, other *End) answer {
	whole, except := prefixes(block.CIDR), prefixes(block.Except...)
	unknown := answer{Doubtful, "the addresses of the real cluster"}
	switch {
	case whole == nil: // older API servers accept leading zeros
		return unknown
	case other.Address.IsValid():
		one := netip.PrefixFrom(other.Address, other.Address.BitLen())
		return sure(within(one, whole) && !within(one, except))
	case block.CIDR == "0.0.0.0/0" && except == nil:
		return yes
	case other.Is != Pod && other.Is != DNS && other.Is != Operator, within(whole[0], reserved):
		return unknown
	}
	for _, p := range private {
		if p.Overlaps(whole[0]) && !within(p, except) {
			return unknown
		}
	}
	return no
}

// within reports whether one of some ranges has all addresses of another.
func within(p netip.Prefix, ranges []netip.Prefix) bool {
	return slices.ContainsFunc(ranges, func(r netip.Prefix) bool { return r.Bits() <= p.Bits() && r.Contains(p.Addr()) })
}
