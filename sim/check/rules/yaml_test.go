package rules

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
)

func TestAdviceKeepsEveryText(t *testing.T) {
	for _, text := range []string{"\x1b[31m", "\x00\a\v", "\x7f\u0085\u009b", "\u2028\ufeff\U000e0001😀", "a\nb\n", "on", "1:30", "010", "~", "a: #b", `"'\`, " a "} {
		for _, handler := range []corev1.ProbeHandler{
			{Exec: &corev1.ExecAction{Command: []string{"sh", text}}},
			{HTTPGet: &corev1.HTTPGetAction{Path: text, Port: intstr.FromInt32(80), HTTPHeaders: []corev1.HTTPHeader{{Name: "A", Value: text}}}},
		} {
			probe := &corev1.Probe{ProbeHandler: handler}
			for _, advice := range []string{"startupProbe:\n  " + asked(probe), "startupProbe: " + Flow(probe)} {
				var read corev1.Container
				require.NoError(t, readAdvice(advice, &read), advice)
				require.Equal(t, probe, read.StartupProbe, advice)
			}
		}
	}
}
