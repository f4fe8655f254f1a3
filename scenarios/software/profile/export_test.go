package profile

// Variable returns any setting by its name, also one of the profile's own.
func (s *Server) Variable(name string) Fact { return s.setting(name) }
