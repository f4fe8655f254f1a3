# It has no keeper. Nothing else was held against a server.
covers: [keeper-empty]
