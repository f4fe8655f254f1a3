package handbook

import (
	"cmp"
	"strings"

	"statefulsim/scenarios"
	"statefulsim/sim/explain"
	"statefulsim/sim/story"
)

// look has the colour of a pod for each state, and the phrase for it.
var look = map[story.State]struct{ fill, phrase string }{
	story.Waiting:  {"#d5d9dc", "waiting"},
	story.Starting: {"#a5d5f1", "starting"},
	story.Serving:  {"#8fd6bd", "ready"},
	story.Primary:  {"#7cbbe4", "primary"},
	story.Unready:  {"#f4cb78", "unready"},
	story.Ending:   {"#e6bdd4", "ending"},
	story.Failed:   {"#f0a071", "failed"},
	story.Apart:    {"#d5d9dc", "apart"},
	story.Broken:   {"#f0a071", "failed"},
}

// podNote returns the most important fact about a pod.
func (s *stage) podNote(p *story.Pod) string {
	role := s.raftRole(p)
	switch {
	case p.Twice != nil:
		return s.phrase("twice")
	case p.Boots:
		return s.phrase("boots")
	case p.Off:
		return s.phrase("off")
	case p.Rivals != nil:
		return s.phrase("rival")
	case p.State == story.Failed || p.State == story.Ending && !p.Deleting:
		return p.Status // in kubectl's words
	case role != "" && p.Role != "primary":
		return role
	case p.Role == "replica" && p.Ready:
		return s.phrase("replica")
	}
	return s.phrase(look[p.State].phrase)
}

// raftRole returns whether a pod leads its raft group, or wants to.
func (s *stage) raftRole(p *story.Pod) string {
	for i := range s.scene.Groups {
		for _, peer := range s.scene.Groups[i].Peers {
			if peer.Kind == scenarios.Raft && peer.Runs && peer.Pod == full(p.Namespace, p.Name) && peer.Role != "Follower" {
				return s.phrase(strings.ToLower(peer.Role))
			}
		}
	}
	return ""
}

// nodeTrouble lists what is wrong with a node.
func (s *stage) nodeTrouble(n *story.Node) string {
	trouble := explain.NodeTrouble(n)
	if n.Cut {
		trouble = append(trouble, story.Remark{Phrase: s.phrase("cut")})
	}
	if s.Language == "en" {
		return trouble.String()
	}
	return trouble.In(func(phrase string) string { return cmp.Or(troubles[phrase], phrase) })
}

// troubles translates what package explain says about nodes.
var troubles = map[string]string{
	"no power": "断电", "reboots": "重启中", "is off": "已关机", "no Node object": "没有 Node 对象", "cordoned": "禁止调度", "taint ": "污点 ", ", ": "，",
}

// full returns the name of an object with its namespace, as clients and scenes have it.
func full(namespace, name string) string {
	if namespace == "" || namespace == "default" {
		return name
	}
	return namespace + "/" + name
}
