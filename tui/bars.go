package tui

import (
	"strconv"
	"strings"
	"time"

	"statefulsim/controller/words"
)

var eighths = [...]string{" ", "▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"}

// level returns the block character for n on a scale from 0 to most. Anything above 0 is visible.
func level(n, most int) string {
	if n <= 0 || most <= 0 {
		return " "
	}
	return eighths[max(1, min(8, (n*8+most/2)/most))]
}

// part scales n of most to a width. Only n = most fills the width, and anything above 0 is visible.
func part(n, most uint64, width int) int {
	if most == 0 || n == 0 {
		return 0
	}
	if n >= most {
		return width
	}
	return min(max(int(n*uint64(width)/most), 1), width-1)
}

func times(sign string, n int) string { return strings.Repeat(sign, max(n, 0)) }

func count[T ~int | ~int32 | ~uint64](n T) string { return strconv.FormatInt(int64(n), 10) }

// took formats a duration: "12 ms", "1.5 s".
func took(d time.Duration) string {
	switch {
	case d >= time.Minute:
		return words.Span(d)
	case d >= time.Second:
		return decimal(d.Seconds(), 1) + " s"
	case d >= 10*time.Millisecond:
		return decimal(float64(d.Milliseconds()), 0) + " ms"
	}
	return decimal(float64(d.Microseconds())/1000, 1) + " ms"
}

func decimal(f float64, digits int) string { return strconv.FormatFloat(f, 'f', digits, 64) }
