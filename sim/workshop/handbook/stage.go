package handbook

import (
	"fmt"
	"slices"
	"time"

	"statefulsim/sim/explain"
	"statefulsim/sim/requests"
	"statefulsim/sim/story"
)

// stage draws the cluster of a slide: clients above, nodes with their pods and disks below.
type stage struct {
	*drawing
	*lesson
	scene *story.Scene
	pods  map[string][2]float64 // where the lines of clients end, by pod
}

// The rows of the stage.
const (
	clientsAt, clientHeight = 285.0, 116.0
	nodesAt, nodesUntil     = 480.0, 1045.0
	gap                     = 28.0
	tallest                 = 132.0 // a pod or a disk
)

// rack is a node, or what has no node.
type rack struct {
	name, zone, trouble, note string // note is trouble that is none
	free                      bool   // it stands for no node
	pods                      []story.Pod
	strays                    []story.Stray
	disks                     []disk
}

type disk struct {
	name  string
	wrong bool // its pod is on another node
}

// draw places the nodes in one row, or in two if there are many.
func (s *stage) draw() {
	racks := s.racks()
	perRow := len(racks)
	if perRow > 6 {
		perRow = (perRow + 1) / 2
	}
	rows := (len(racks) + perRow - 1) / max(perRow, 1)
	width := min(600, (slideWidth-2*edge+gap)/float64(max(perRow, 1))-gap)
	height := (nodesUntil-nodesAt+gap)/float64(max(rows, 1)) - gap
	left := (slideWidth - float64(perRow)*(width+gap) + gap) / 2
	s.pods = map[string][2]float64{}
	var later []func()
	for i := range racks {
		x, y := left+float64(i%perRow)*(width+gap), nodesAt+float64(i/perRow)*(height+gap)
		later = append(later, s.rack(&racks[i], x, y, width, height))
	}
	s.clients()
	for _, draw := range later { // the lines of clients pass behind the pods
		draw()
	}
}

// racks returns the nodes, and as the last one what has no node: pods that wait, and volumes that are not attached.
func (s *stage) racks() (all []rack) {
	for n := range s.scene.Nodes() {
		r := rack{name: n.Name, zone: n.Zone, trouble: s.nodeTrouble(n), pods: n.Pods, strays: n.Strays}
		if explain.NodeState(n) == story.Serving && !n.Cut { // it has only a taint
			r.trouble, r.note = "", r.trouble
		}
		for i := range s.scene.Claims {
			v := &s.scene.Claims[i]
			if slices.Contains(v.Attached, n.Name) || slices.Contains(v.Detaching, n.Name) {
				r.disks = append(r.disks, disk{v.Claim, s.scene.Stranded(v, n.Name)})
			}
		}
		all = append(all, r)
	}
	free := rack{name: s.phrase("nowhere"), free: true, pods: s.scene.Unbound}
	for i := range s.scene.Claims {
		if v := &s.scene.Claims[i]; len(v.Attached)+len(v.Detaching) == 0 {
			free.disks = append(free.disks, disk{name: v.Claim})
		}
	}
	if len(free.pods)+len(free.disks) > 0 {
		all = append(all, free)
	}
	return all
}

// rack draws the frame of a node. It returns what draws the things in it, which come on top of the lines to them.
func (s *stage) rack(r *rack, x, y, width, height float64) func() {
	stroke, fill, dashes := line, "#f6f8f9", ""
	switch {
	case r.free:
		fill, dashes = paper, `stroke-dasharray="14 10"`
	case r.trouble != "":
		stroke, fill = bad, "#fdf1ea"
	}
	s.box(x, y, width, height, 20, fill, stroke, dashes)
	s.put(x+22, y+50, 40, ink, fit(r.name, 44, width-44), bold)
	if free := width - 60 - breadth(r.name, 45); r.zone != "" && breadth(r.zone, 28) < free {
		s.put(x+width-22, y+48, 28, soft, r.zone, right)
	}
	top := y + 70
	if r.trouble+r.note != "" {
		s.put(x+22, y+88, 31, map[bool]string{true: bad, false: soft}[r.trouble != ""], fit(r.trouble+r.note, 35, width-44), bold)
		top = y + 106
	}
	each := min(tallest, (y+height-top-10)/float64(max(len(r.pods)+len(r.strays)+len(r.disks), 1)))
	for i := range r.pods {
		p := &r.pods[i]
		s.pods[full(p.Namespace, p.Name)] = [2]float64{x + width/2, top + float64(i)*each}
	}
	return func() { s.things(r, x+18, top, width-36, each) }
}

// things draws what is on a node, one below the other.
func (s *stage) things(r *rack, x, top, width, each float64) {
	for i := range r.pods {
		s.pod(r.pods[i].Name, s.podNote(&r.pods[i]), look[r.pods[i].State].fill, x, top, width, each-12)
		top += each
	}
	for i := range r.strays {
		s.pod(r.strays[i].Name, s.phrase("stray"), look[story.Broken].fill, x, top, width, each-12)
		top += each
	}
	for i := range r.disks {
		s.disk(&r.disks[i], x, top, width, each-12)
		top += each
	}
}

// pod draws a pod: its name, and what there is to know about it.
func (s *stage) pod(name, note, fill string, x, y, width, height float64) {
	s.box(x, y, width, height, 12, fill, "")
	if height < 52 { // one line
		size := min(32, height*0.62)
		s.put(x+16, y+height/2+size*0.36, size, "#10171c", fit(name+"  "+note, size*1.12, width-32), bold)
		return
	}
	size := shrunk(name, min(44, height*0.38), (width-32)/1.12)
	s.put(x+16, y+height*0.44, size, "#10171c", fit(name, size, (width-32)/1.12), bold)
	size = shrunk(note, min(38, height*0.33), width-32)
	s.put(x+16, y+height*0.84, size, "#10171c", fit(note, size, width-32))
}

// disk draws a volume as a cylinder with the name of its claim.
func (s *stage) disk(v *disk, x, y, width, height float64) {
	stroke, note := soft, ""
	if v.wrong {
		stroke, note = bad, " !"
	}
	wide, flat := min(64, width/4), min(11, height/6)
	size := shrunk(v.name+note, min(34, height*0.5), width-wide-30)
	fmt.Fprintf(s, `<path d="M%.0f %.0f v%.0f a%[4]g %[5]g 0 0 0 %[6]g 0 v-%[3]g a%[4]g %[5]g 0 0 0 -%[6]g 0 a%[4]g %[5]g 0 0 0 %[6]g 0" fill="#ffffff" stroke="%[7]s" stroke-width="4"/>`+"\n",
		x+4, y+flat+2, float64(int(height-2*flat-4)), wide/2, flat, wide, stroke)
	colour := ink
	if v.wrong {
		colour = bad
	}
	s.put(x+wide+22, y+height/2+size*0.36, size, colour, fit(v.name+note, size, width-wide-30))
}

// clients draws the clients, and a line to each pod to which their Service leads.
func (s *stage) clients() {
	specs := s.showing.Rec.Scenario.Clients
	if len(specs) == 0 {
		return
	}
	width := min(460, (slideWidth-2*edge+gap)/float64(len(specs))-gap)
	x := (slideWidth - float64(len(specs))*(width+gap) + gap) / 2
	for i := range specs {
		how, colour, dashes := s.fares(i), soft, ""
		switch how {
		case "served":
			colour = good
		case "unserved":
			colour, dashes = bad, `stroke-dasharray="14 12"`
		}
		for _, pod := range s.reached(specs[i].Service) {
			if to, is := s.pods[pod]; is && colour != soft {
				fmt.Fprintf(s, `<path d="M%.0f %.0f C%[1]g %.0f %[4]g %[3]g %[4]g %.0f" fill="none" stroke="%s" stroke-width="6" %s/>`+"\n",
					float64(int(x+width/2)), clientsAt+clientHeight, clientsAt+clientHeight+60, float64(int(to[0])), to[1], colour, dashes)
			}
		}
		s.box(x, clientsAt, width, clientHeight, clientHeight/2, paper, colour)
		s.put(x+width/2, clientsAt+53, 40, ink, fit(specs[i].Name, 45, width-50), bold, mid)
		s.put(x+width/2, clientsAt+93, 32, colour, fit(s.phrase(how), 32, width-50), mid)
		x += width + gap
	}
}

// fares returns the phrase for how a client fares from then on. What it got just before says nothing about a fault that begins now.
func (s *stage) fares(client int) string {
	const soon, while = time.Second / 2, 2 * time.Second
	c := &s.showing.Rec.Scenario.Clients[client]
	from := min(s.scene.At+soon, s.showing.Rec.Virtual-while)
	switch {
	case s.scene.At < c.From || from < 0:
		return "idle"
	case c.Until > 0 && s.scene.At >= c.Until:
		return "ended"
	}
	if requests.InBuckets(s.showing.Rec, from, from+while, 1)[client].Buckets[0].OK > 0 {
		return "served"
	}
	return "unserved"
}

// reached returns the pods to which a Service leads.
func (s *stage) reached(service string) (pods []string) {
	for i := range s.scene.Services {
		svc := &s.scene.Services[i]
		if full(svc.Namespace, svc.Name) == service {
			for _, pod := range svc.Reaches {
				pods = append(pods, full(svc.Namespace, pod))
			}
		}
	}
	return pods
}
