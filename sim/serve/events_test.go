package serve

import (
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestEventsOfTheWorld(t *testing.T) {
	inBubble(t, database, Options{}, func(u user) {
		time.Sleep(time.Minute)
		pod := decoded[corev1.Pod](u, u.get(pods+"/db-0"))
		about := decoded[corev1.EventList](u, u.get(events+"?fieldSelector=reason=Scheduled,involvedObject.uid="+string(pod.UID))).Items
		require.Len(u, about, 1)
		require.Equal(u, corev1.ObjectReference{APIVersion: "v1", Kind: "Pod", Namespace: "default", Name: "db-0", UID: pod.UID}, about[0].InvolvedObject)
		newer := decoded[eventsv1.EventList](u, u.get("/apis/events.k8s.io/v1/events?fieldSelector=reason=Scheduled,regarding.name=db-0")).Items
		require.Equal(u, about[0].Message, newer[0].Note)
	})
}

func event(name string) string {
	return `{"apiVersion":"v1","kind":"Event","metadata":{"name":"` + name + `"},"involvedObject":{"kind":"Pod","namespace":"default","name":"p"},"count":1}`
}

func TestEventsOfClients(t *testing.T) {
	rec := inBubble(t, "", Options{Limits: Limits{Events: 2}}, func(u user) {
		review, _ := u.want(http.StatusCreated, http.MethodPost, "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews",
			`{"apiVersion":"authorization.k8s.io/v1","kind":"SelfSubjectAccessReview","spec":{"resourceAttributes":{"verb":"get","resource":"pods"}}}`)
		require.Contains(u, review, `"allowed":true`)
		time.Sleep(2 * time.Hour)
		w := u.open(events + "?watch=true&timeoutSeconds=9999")
		defer w.Close()
		for _, name := range []string{"a", "b"} {
			u.want(http.StatusCreated, http.MethodPost, events, event(name))
			w.next("ADDED", name)
		}
		u.want(http.StatusOK, http.MethodPatch, events+"/a", `{"count":2}`, "Content-Type", "application/strategic-merge-patch+json")
		w.next("MODIFIED", "a")
		u.want(http.StatusCreated, http.MethodPost, events, event("c"))
		w.next("ADDED", "c")
		w.next("DELETED", "b")
		require.Contains(u, u.get("/apis/events.k8s.io/v1/namespaces/default/events/a"), `"deprecatedCount":2`)
		time.Sleep(time.Hour + time.Second)
		require.Empty(u, decoded[corev1.EventList](u, u.get(events)).Items)
	})
	require.Empty(t, rec.Scenario.Steps, "neither Events nor reviews are recorded")
}

func TestCorrelator(t *testing.T) {
	c, now, n := newCorrelator(), time.Unix(1e9, 0), 0
	next := func(reason, message string) (corev1.Event, bool) {
		n++
		e := corev1.Event{ObjectMeta: metav1.ObjectMeta{Name: fmt.Sprint(n)}, Reason: reason, Message: message, Count: 1, LastTimestamp: metav1.NewTime(now)}
		kept := c.correlate(&e)
		return e, kept
	}
	said := func(e corev1.Event, kept bool) string {
		return fmt.Sprint(e.Name, " x", e.Count, " ", e.Message, " ", kept)
	}
	require.Equal(t, "1 x1 same true", said(next("Pulled", "same")))
	require.Equal(t, "1 x2 same true", said(next("Pulled", "same")))
	for i := range 9 {
		require.Equal(t, fmt.Sprint(i+3, " x1 m", i, " true"), said(next("Failed", fmt.Sprint("m", i))))
	}
	require.Equal(t, "12 x1 (combined from similar events): tenth true", said(next("Failed", "tenth")))
	require.Equal(t, "12 x2 (combined from similar events): more true", said(next("Failed", "more")))
	for n < spamBurst {
		next("Pulled", "same")
	}
	require.Equal(t, "1 x15 same false", said(next("Pulled", "same")))
	now = now.Add(11 * time.Minute)
	require.Equal(t, "1 x16 same true", said(next("Pulled", "same")), "a dropped Event still counts")
	require.Equal(t, "28 x1 anew true", said(next("Failed", "anew")))
}

func TestLogs(t *testing.T) {
	const log = pods + "/db-0/log?container=db"
	inBubble(t, database, Options{}, func(u user) {
		time.Sleep(time.Minute)
		whole := u.get(log)
		lines := strings.SplitAfter(whole, "\n")
		require.Equal(u, "starts container db-0/db\n", lines[0])
		require.Contains(u, whole, "eader")
		require.Equal(u, "starts container db-0/side\n", u.get(pods+"/db-0/log?container=side"))
		require.Equal(u, lines[len(lines)-2], u.get(log+"&tailLines=1"))
		require.Equal(u, whole[:5], u.get(log+"&limitBytes=5&follow=true"))
		require.Regexp(u, `^2000-01-01T00:00:\d\d\.\d{9}Z starts`, u.get(log+"&timestamps=true"))
		require.Empty(u, u.get(log+"&sinceSeconds=1"))
		require.Equal(u, whole, u.get(log+"&sinceTime=2000-01-01T00:00:00Z"))
		for path, says := range map[string]string{log + "&previous=true": "previous terminated container", pods + "/db-0/log": "choose one of: [db side]",
			log + "x": "container dbx is not valid", log + "&tailLines=x": "invalid syntax"} {
			text, _ := u.want(http.StatusBadRequest, http.MethodGet, path, "")
			require.Contains(u, text, says)
		}
		u.want(http.StatusUnprocessableEntity, http.MethodGet, log+"&tailLines=-1", "")

		followed := u.open(log + "&follow=true&tailLines=0")
		u.do("kill db-0")
		end, err := io.ReadAll(followed)
		require.NoError(u, err)
		require.Contains(u, string(end), "is killed")
		time.Sleep(time.Minute)
		require.Equal(u, whole+string(end), u.get(log+"&previous=true"))
		require.True(u, strings.HasPrefix(u.get(log), "starts container db-0/db, restart 1\n"))

		u.do("crash " + decoded[corev1.Pod](u, u.get(pods+"/db-0")).Spec.NodeName)
		text, _ := u.want(http.StatusInternalServerError, http.MethodGet, log, "")
		require.Contains(u, text, "does not answer")
	})
}
