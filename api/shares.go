package api

import "sync"

// uploadShare limits uploads: one account may take 1/uploadShare of the room for them.
const uploadShare = 4

// uploadQuotas counts the bytes that each account has in flight. The zero value is ready, and it is safe for concurrent use.
type uploadQuotas struct {
	mu sync.Mutex
	m  map[string]int64 // guarded by mu
}

// reserve adds n bytes to an account's count, unless the account has some in flight and would exceed most.
func (s *uploadQuotas) reserve(by string, n, most int64) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if has := s.m[by]; has > 0 && has+n > most {
		return false
	}
	if s.m == nil {
		s.m = map[string]int64{}
	}
	s.m[by] += n
	return true
}

func (s *uploadQuotas) release(by string, n int64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.m[by] -= n; s.m[by] == 0 {
		delete(s.m, by)
	}
}
