package transport

import (
	"errors"
	"net"
	"testing"
)

// lost is from a range that is reserved for documentation. Nothing is sent to it.
const lost = "203.0.113.77"

func TestOnlyAnAbsentAddressIsMissing(t *testing.T) {
	if got := FindMissingAddress("", ":1", "0.0.0.0:1", "127.0.0.9:1", "[::]:1", "post.example:1", lost+":1"); got != lost {
		t.Errorf("%q is missing", got)
	}
}

func TestLoopbackIsOpenOnlyWhileTheAddressIsMissing(t *testing.T) {
	main, err := ListenOnAddress(t.Context(), lost+":0")
	if err != nil {
		t.Fatal(err)
	}
	checks := make(chan bool, 1)
	checks <- false
	l := startFallback(main, func(string) bool { return <-checks }, 0)
	for _, isMissing := range []bool{false, true, false, true} {
		for range 3 { // When the third answer is queued, the listener has acted on the first.
			checks <- isMissing
		}
		conn, err := net.Dial("tcp", Loopback(main.Addr().String()))
		if (err == nil) != isMissing {
			t.Fatalf("missing is %t, and dialling gives %v", isMissing, err)
		}
		if isMissing {
			served, err := l.Accept()
			if err != nil {
				t.Fatal(err)
			}
			conn.Close()
			served.Close()
		}
	}
	close(checks)
	l.Close()
	if _, err := l.Accept(); !errors.Is(err, net.ErrClosed) {
		t.Errorf("after Close: %v", err)
	}
}
