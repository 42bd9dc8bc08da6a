package regionalbench

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"runtime/metrics"
	"syscall"
	"testing"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/list/exportfile"
	"vigie/watchlist/list/listfile"
)

const (
	shortList = 10_000
	longList  = 100_000
)

var today = time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC)

// makeWord returns a different word for each number.
func makeWord(n int) (word string) {
	for range 5 {
		word, n = word+string("bdfklmnrst"[n%10])+string("aiou"[n%4]), n/10
	}
	return word
}

func makeEntry(n int) *watchlist.Entry {
	given, surname := makeWord(n*7), makeWord(n)
	return &watchlist.Entry{
		ID: watchlist.NewEntryID("SEN", fmt.Sprintf("0192f0c1-3333-7abc-8def-%012d", n)), Revision: 1,
		Status: "active", Category: "smuggler", Action: "locate", Sex: "M", Nationalities: []watchlist.Country{"SEN"},
		Names: []watchlist.Name{
			{Kind: "primary", Full: given + " " + surname, Surname: surname, Given: given}, {Kind: "alias", Full: makeWord(n * 3)},
		},
		Births:     []watchlist.Birth{{From: watchlist.PartialDate{Year: 1960 + n%40, Month: 1 + n%12, Day: 1 + n%28}, Place: "Podor"}},
		Documents:  []watchlist.Document{{Type: "passport", Number: fmt.Sprintf("A%08d", 1_000_003+n), Issuer: "SEN"}},
		LegalBasis: "warrant 12/2026", Offence: "smuggling of migrants", CaseReference: fmt.Sprint("DKR-", n),
		Issued: today.UnixMilli(), ReviewBy: today.AddDate(1, 0, 0).UnixMilli(), ExpiresAt: today.AddDate(3, 0, 0).UnixMilli(),
	}
}

// writeExport exports so many entries, and returns the largest heap that it saw meanwhile, garbage included.
func writeExport(b *testing.B, w io.Writer, format exportfile.Format, count int) (peakBytes uint64) {
	heap := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
	err := exportfile.Write(w, func(yield func(*watchlist.Entry, error) bool) {
		for n := 0; n < count && yield(makeEntry(n), nil); n++ {
			if n%100 == 0 {
				metrics.Read(heap)
				peakBytes = max(peakBytes, heap[0].Value.Uint64())
			}
		}
	}, exportfile.Options{Format: format, Now: today})
	must(b, err)
	return peakBytes
}

// writeOfficeList writes the same persons as an office would, for the reader that interprets cells.
func writeOfficeList(w io.Writer, count int) {
	fmt.Fprintln(w, "Dossier;Nom;Prénom;Alias;Né le;Lieu de naissance;Sexe;Nationalité;N° Passeport")
	for n := range count {
		e := makeEntry(n)
		born := e.Births[0].From
		fmt.Fprintf(w, "%s;%s;%s;%s;%02d/%02d/%d;Podor;H;Sénégalaise;%s\n", e.CaseReference, e.Names[0].Surname, e.Names[0].Given,
			e.Names[1].Full, born.Day, born.Month, born.Year, e.Documents[0].Number)
	}
}

// measure returns the seconds that a function takes by the clock and on the processors.
func measure(run func()) (clock, processor float64) {
	readProcessor := func() float64 {
		var usage syscall.Rusage
		_ = syscall.Getrusage(syscall.RUSAGE_SELF, &usage) // it fails only for wrong arguments
		return time.Duration(usage.Utime.Nano() + usage.Stime.Nano()).Seconds()
	}
	runtime.GC()
	began, used := time.Now(), readProcessor()
	run()
	return time.Since(began).Seconds(), readProcessor() - used
}

// reportRatios times the long list between two runs of the short one, so that a changing load weighs on both.
func reportRatios(b *testing.B, run func(count int)) {
	clockBefore, processorBefore := measure(func() { run(shortList) })
	clock, processor := measure(func() { run(longList) })
	clockAfter, processorAfter := measure(func() { run(shortList) })
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(clock, "s/100k")
	b.ReportMetric(2*clock/(clockBefore+clockAfter), "clock-ratio")
	b.ReportMetric(2*processor/(processorBefore+processorAfter), "cpu-ratio")
}

func BenchmarkExport(b *testing.B) {
	for _, format := range exportfile.Formats() {
		b.Run(string(format), func(b *testing.B) {
			peaks := map[int]uint64{}
			reportRatios(b, func(count int) { peaks[count] = writeExport(b, io.Discard, format, count) })
			b.ReportMetric(float64(peaks[shortList])/(1<<20), "heap-MiB/10k")
			b.ReportMetric(float64(peaks[longList])/(1<<20), "heap-MiB/100k")
		})
	}
}

func BenchmarkReadEntries(b *testing.B) {
	const officeCSV = "office-csv"
	opt := listfile.Options{Set: map[string]string{
		"category": "smuggler", "action": "locate", "legal_basis": "warrant", "offence": "smuggling", "expires_at": "2029-12-31",
	}}
	opt.Today = today
	for _, format := range append(exportfile.Formats(), officeCSV) {
		b.Run(string(format), func(b *testing.B) {
			reportReading(b, opt, func(w io.Writer, count int) {
				if format == officeCSV {
					writeOfficeList(w, count)
				} else {
					writeExport(b, w, format, count)
				}
			})
		})
	}
}

// reportReading keeps the files on disk, because the long one in memory would spare the short one its garbage collections.
func reportReading(b *testing.B, opt listfile.Options, write func(w io.Writer, count int)) {
	paths := map[int]string{}
	for _, count := range []int{shortList, longList} {
		var file bytes.Buffer
		write(&file, count)
		paths[count] = filepath.Join(b.TempDir(), "list")
		must(b, os.WriteFile(paths[count], file.Bytes(), 0o600))
		b.ReportMetric(float64(file.Len())/(1<<20), "file-MiB/100k") // the long list reports last
	}
	reportRatios(b, func(count int) {
		file, err := os.ReadFile(paths[count])
		must(b, err)
		list, err := listfile.ReadEntries(file, opt)
		must(b, err)
		if len(list.Records) != count {
			b.Fatalf("%d of %d lines were read", len(list.Records), count)
		}
	})
}
