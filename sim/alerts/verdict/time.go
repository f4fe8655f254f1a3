package verdict

import (
	"encoding/json"
	"math"
	"strconv"
	"time"
)

// Time is an instant of a run or a length of time. In JSON it is a number of seconds.
type Time time.Duration

// At returns a time for a field that may have none.
func At(d time.Duration) *Time { return (*Time)(&d) }

// Duration converts it.
func (t Time) Duration() time.Duration { return time.Duration(t) }

// String returns it in whole seconds, without parts that are zero: "45s", "10m15s", "15m". From an hour on it has whole minutes: "1h5m".
func (t Time) String() string {
	d, text := t.Duration().Round(time.Second), ""
	if d < 0 {
		return "-" + Time(-d).String()
	}
	if d >= time.Hour {
		d = d.Round(time.Minute)
	}
	for i, unit := range []time.Duration{time.Hour, time.Minute, time.Second} {
		if d >= unit {
			text, d = text+strconv.Itoa(int(d/unit))+"hms"[i:i+1], d%unit
		}
	}
	if text == "" {
		return "0s"
	}
	return text
}

// MarshalJSON implements json.Marshaler.
func (t Time) MarshalJSON() ([]byte, error) { return json.Marshal(float64(t) / 1e9) }

// UnmarshalJSON implements json.Unmarshaler.
func (t *Time) UnmarshalJSON(data []byte) error {
	var seconds float64
	err := json.Unmarshal(data, &seconds)
	*t = Time(math.Round(seconds * 1e9))
	return err
}

// Progress says how far a pending alert got: "pending 1.5 of 15 min", "pending 30 of 45 s".
func (a *Alert) Progress() string {
	unit, name := time.Minute, " min"
	if a.For.Duration() < time.Minute {
		unit, name = time.Second, " s"
	}
	in := func(t Time) string {
		return strconv.FormatFloat(math.Floor(float64(t)*10/float64(unit))/10, 'f', -1, 64)
	}
	if in(a.PendingFor) == "0" { // one evaluation saw it
		return "pending only for a moment, needs " + in(a.For) + name
	}
	return "pending " + in(a.PendingFor) + " of " + in(a.For) + name
}
