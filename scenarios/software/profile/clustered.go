package profile

// Clustered returns the shape of a server whose pods depend on each other. It reports false for independent or
// interchangeable pods, and for nil.
func (s *Server) Clustered() (Shape, bool) {
	if s == nil || s.Workload.Replicas < 2 || s.Profile.Traits.Front || s.Mode().Mode == nil {
		return Shape{}, false
	}
	shape := ShapeNamed(s.Mode().Mode.Shape)
	isInterchangeable := shape.Stateless && shape.Name != "active-standby"
	return shape, !shape.Each && !isInterchangeable && shape.Name != "unjoined"
}
