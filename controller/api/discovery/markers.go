package discovery

var listTypes = map[string]string{}
var atomicStructs, atomicMaps, unlikeTheirTags []string
