package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"
	"sync"
	"time"

	"vigie/internal/hint"
)

const (
	// progressDelay keeps quick commands silent, and progressPause is the time between two drawings.
	progressDelay = 500 * time.Millisecond
	progressPause = 200 * time.Millisecond
	// rateAfter is how long a stage must have run before its rate means something.
	rateAfter = time.Second
	barWidth  = 12
)

// Progress is the line on which a terminal shows how far long work is. A run of vigie has one, which shows one stage after the other.
// Anything else that the Env prints wipes the line until the work advances again, so nobody has to close it.
// It may be used by several goroutines.
type Progress struct {
	mu    sync.Mutex
	stage stage
	// draw is nil if there is no terminal. timer is nil while the line is off.
	draw  func(line string)
	timer *time.Timer
	// isDrawn tells that the screen has a line to wipe.
	isDrawn bool
}

// stage is one part of long work. total is 0 if it is unknown. before is what was done when the stage began, and is no part of its rate.
type stage struct {
	what                string
	language            Language
	done, total, before int64
	isBytes             bool
	began               time.Time
}

// ShowsProgress reports whether a person watches standard error.
func (env *Env) ShowsProgress() bool { return !env.JSON && IsTerminal(env.Err) }

// Progress begins a stage of so many items, or 0 if their number is unknown. A stage in which nothing is counted shows only its time.
func (env *Env) Progress(total int, what string) *Progress {
	return env.beginStage(stage{what: what, total: int64(total)})
}

// ProgressInBytes begins a stage that counts what is written to the Progress.
func (env *Env) ProgressInBytes(total int64, what string) *Progress {
	return env.beginStage(stage{what: what, total: total, isBytes: true})
}

// SetProgress serves work that reports its own counts. Another name begins a stage.
func (env *Env) SetProgress(what string, done, total int) {
	isSame := false
	env.progress.advance(func(s *stage) {
		if isSame = s.what == what && s.total == int64(total) && s.done <= int64(done); isSame {
			s.done = int64(done)
		}
	})
	if !isSame {
		env.beginStage(stage{what: what, done: int64(done), before: int64(done), total: int64(total)})
	}
}

func (env *Env) beginStage(next stage) *Progress {
	next.began, next.language = time.Now(), env.Language()
	env.progress.advance(func(s *stage) {
		if *s = next; env.ShowsProgress() {
			env.progress.draw = env.drawLine
		}
	})
	return &env.progress
}

// drawLine replaces the terminal's last line. A line that wrapped could not be replaced, so it is cut.
func (env *Env) drawLine(line string) {
	screen, _ := DetectScreen(env.Err, env.Getenv)
	fmt.Fprintf(env.Err, "\r%.*s\x1b[K", screen.Width-1, line)
	if line == "" {
		fmt.Fprint(env.Err, "\r")
	}
}

// Add counts items as done.
func (p *Progress) Add(n int) { p.advance(func(s *stage) { s.done += int64(n) }) }

// Skip takes items that need no work out of the total, so that they do not inflate the rate.
func (p *Progress) Skip(n int) { p.advance(func(s *stage) { s.total -= int64(n) }) }

// Done returns what the stage has counted.
func (p *Progress) Done() int64 {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.stage.done
}

// Write counts bytes as done.
func (p *Progress) Write(b []byte) (int, error) {
	p.Add(len(b))
	return len(b), nil
}

// Count returns a file that counts what is read from it.
func (p *Progress) Count(file io.ReadCloser) io.ReadCloser {
	return struct {
		io.Reader
		io.Closer
	}{io.TeeReader(file, p), file}
}

// advance changes the stage, and turns the line on.
func (p *Progress) advance(change func(*stage)) {
	p.mu.Lock()
	defer p.mu.Unlock()
	change(&p.stage)
	if p.draw != nil && p.timer == nil {
		p.timer = time.AfterFunc(progressDelay, p.refresh)
	}
}

func (p *Progress) refresh() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.timer != nil {
		p.draw(p.stage.describe(time.Since(p.stage.began)))
		p.isDrawn = true
		p.timer.Reset(progressPause)
	}
}

// wipe turns the line off. The work cannot advance until release is called.
func (p *Progress) wipe() (release func()) {
	p.mu.Lock()
	if p.timer != nil {
		p.timer.Stop()
	}
	if p.isDrawn {
		p.draw("")
	}
	p.timer, p.isDrawn = nil, false
	return p.mu.Unlock
}

// describe returns the line, such as "importing [====        ] 3400/10000, 850/s, 8 s left". The rate is the mean of the whole stage.
func (s stage) describe(elapsed time.Duration) string {
	l, count := s.language, func(n int64) string { return strconv.FormatInt(n, 10) }
	if s.isBytes {
		count = func(n int64) string { return fmt.Sprintf("%.1f MB", float64(n)/1e6) }
	}
	label, parts := l.Word(s.what), []string{}
	if s.total > 0 {
		label += fmt.Sprintf(" [%-*s]", barWidth, strings.Repeat("=", int(barWidth*min(s.done, s.total)/s.total)))
		parts = append(parts, count(s.done)+"/"+count(s.total))
	} else if s.done > 0 {
		parts = append(parts, count(s.done))
	}
	rate := float64(s.done-s.before) / elapsed.Seconds()
	hasRate := elapsed >= rateAfter && rate > 0
	if hasRate && rate >= 1 {
		parts = append(parts, count(int64(rate))+"/s")
	}
	if hasRate && s.done < s.total {
		left := time.Duration(float64(s.total-s.done) / rate * float64(time.Second))
		parts = append(parts, l.Text("%s left", formatWholeSeconds(left+time.Second)))
	} else {
		parts = append(parts, formatWholeSeconds(elapsed))
	}
	return label + " " + strings.Join(parts, ", ")
}

func formatWholeSeconds(d time.Duration) string { return d.Truncate(time.Second).String() }

// ExplainInterruption replaces the error of work that Ctrl-C has ended, which could read like damage. advice says what is left, and
// how to go on.
func ExplainInterruption(ctx context.Context, err error, advice string) error {
	if err == nil || ctx.Err() == nil {
		return err
	}
	return hint.Wrap(errors.New("interrupted"), "%s", advice)
}

// NoFileWritten is the advice after an interrupted download.
const NoFileWritten = "No file was written. Run the command again."
