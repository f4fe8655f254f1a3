//go:build !race

package simtest

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"
)

func TestTheSeedDecidesKeysAndPasswords(t *testing.T) {
	t.Setenv(PatchesVariable, "on")
	secrets := func(seed uint64) (inside, outside string) {
		c := Options{Seed: seed}.Start(t)
		defer c.End()
		outside = rand.Text()
		c.Go("keys", func(context.Context, *rest.Config) error {
			for range 8 {
				key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
				if err != nil {
					return err
				}
				text, err := key.Bytes()
				if err != nil {
					return err
				}
				inside += fmt.Sprintf("%x %s ", text, rand.Text())
			}
			key, err := rsa.GenerateKey(rand.Reader, 1024)
			if err == nil {
				inside += key.N.String()
			}
			return err
		})
		c.Run(time.Second)
		return inside, outside
	}
	first, outside := secrets(1)
	again, outsideAgain := secrets(1)
	other, _ := secrets(2)
	require.Equal(t, first, again)
	require.NotEqual(t, first, other)
	require.NotEqual(t, outside, outsideAgain)
}
