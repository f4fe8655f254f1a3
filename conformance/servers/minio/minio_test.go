package minio

import (
	"context"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"testing"
	"time"

	s3 "github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"
	"github.com/stretchr/testify/require"

	"statefulsim/conformance/servers/standin"
)

func TestMain(m *testing.M) { standin.Main(m) }

const bucket = "orders"

var (
	members = []string{"minio-0", "minio-1", "minio-2", "minio-3"}
	images  = standin.Images{"minio/minio:RELEASE.2025-01-20T14-49-07Z": {Servers: []string{"minio"}, Entrypoint: []string{"minio"}}}
)

func address(i int) string { return fmt.Sprintf("%s.minio:%d", members[i], 9000+i) }

// client stores an object for each number. It uses the members in turn, as a Service would.
type client []*s3.Client

func connect(c *standin.Cluster) (k client) {
	for i := range members {
		one, err := s3.New(address(i), &s3.Options{Creds: credentials.NewStaticV4("keeper", "open-sesame", ""), Region: "us-east-1", MaxRetries: 1})
		require.NoError(c.T, err)
		k = append(k, one)
	}
	return k
}

func (k client) Write(n int) error {
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	_, err := k[n%len(k)].PutObject(ctx, bucket, strconv.Itoa(n), strings.NewReader("paid"), 4, s3.PutObjectOptions{})
	return err
}

func (k client) Read() (map[int]bool, error) {
	ctx, cancel := context.WithTimeout(context.Background(), 15*time.Second)
	defer cancel()
	there := map[int]bool{}
	for object := range k[0].ListObjectsIter(ctx, bucket, s3.ListObjectsOptions{}) {
		if object.Err != nil {
			return nil, object.Err
		}
		n, _ := strconv.Atoi(object.Key)
		there[n] = true
	}
	return there, ctx.Err()
}

func (client) Close() {}

// whole reports whether each member could take writes without itself, which needs all the other drives.
func whole(*standin.Cluster) bool {
	for i := range members {
		answer, err := (&http.Client{Timeout: 2 * time.Second}).Get("http://" + address(i) + "/minio/health/cluster?maintenance=true")
		if err != nil || answer.Body.Close() != nil || answer.StatusCode != http.StatusOK {
			return false
		}
	}
	return true
}

// start returns four members with the bucket.
func start(t *testing.T) *standin.Cluster {
	c := standin.Start(t, "testdata/minio.yaml", images)
	c.Until("it has the bucket", func() bool {
		return whole(c) && connect(c)[0].MakeBucket(t.Context(), bucket, s3.MakeBucketOptions{}) == nil
	})
	return c
}

func TestRecord(t *testing.T) {
	(&standin.System{
		File: "minio", Name: "MinIO", Version: "RELEASE.2025-01-20T14-49-07Z", Options: map[string]any{"members": 4, "drives": 4},
		Client:  "minio-go 7.4 with a limit of 5 s and no retries; it uses the members in turn",
		Members: members, Start: start, Whole: whole, Away: 10 * time.Second, Faults: standin.Usual(),
		Leader:  func(*standin.Cluster) string { return members[0] },
		Connect: func(c *standin.Cluster) standin.Client { return connect(c) },
	}).Record(t)
}
