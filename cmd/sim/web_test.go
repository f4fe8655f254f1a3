package main

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestALargeDownloadNamesTheFlag(t *testing.T) {
	assert.Equal(t, "the simulator is a download of 11.7 MB", (&publishing{}).download(11.7e6))
	assert.Equal(t, "the simulator is a download of 14.7 MB; a build with --smallest saves a fifth", (&publishing{}).download(14.7e6))
	assert.NotContains(t, (&publishing{smallest: true}).download(17.7e6), "--smallest")
}
