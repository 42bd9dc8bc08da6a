package audit

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
)

const (
	indexFolder = "index"
	runSuffix   = ".run"
	adRun       = "vigie/audit/run/3"
	// pageLen is how many bytes of postings are sealed together. All pages are alike, so a file does not show how often a term occurs.
	pageLen = 2048
)

func (l *Log) makeIndexPath(first, last uint64, suffix string) string {
	return filepath.Join(l.dir, indexFolder, fmt.Sprintf("%d-%d%s", first, last, suffix))
}

// writeDerived writes a file of the index. It needs no sync, since a file that does not open is made again.
func writeDerived(path string, content []byte) error {
	if err := os.Mkdir(filepath.Dir(path), 0o700); err != nil && !errors.Is(err, os.ErrExist) {
		return err
	}
	if err := os.WriteFile(path, content, 0o600); err != nil {
		return errors.Join(err, os.Remove(path))
	}
	return nil
}

func (r *run) makePageAD(page uint32) []byte {
	ad := append([]byte(adRun), r.Head...)
	ad = binary.LittleEndian.AppendUint64(ad, r.First)
	return binary.LittleEndian.AppendUint32(ad, page)
}

// saveRun moves a run's postings to a file: one record with the run itself, and then the pages.
func (l *Log) saveRun(r *run) error {
	var pages []byte
	count := (len(r.postings) + pageLen - 1) / pageLen
	for i := range count {
		var page [pageLen]byte
		copy(page[:], r.postings[i*pageLen:])
		sealed, err := l.opt.Sealer.Seal(page[:], r.makePageAD(uint32(i)))
		if err != nil {
			return err
		}
		pages = append(pages, sealed...)
		r.SealedPage = len(sealed)
	}
	plain, err := encMode.Marshal(r)
	if err != nil {
		return err
	}
	sealed, err := l.opt.Sealer.Seal(plain, []byte(adRun))
	if err != nil {
		return err
	}
	header := frame(nil, sealed)
	if err := writeDerived(l.makeIndexPath(r.First, r.Last, runSuffix), append(header, pages...)); err != nil {
		return err
	}
	r.postings, r.pagesAt = nil, int64(len(header))
	return nil
}

// loadRun reads a run without its postings.
func (l *Log) loadRun(path string) (*run, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	s := newScanner(f, 0)
	sealed, err := s.next()
	if err != nil {
		return nil, err
	}
	plain, err := l.opt.Sealer.Open(sealed, []byte(adRun))
	if err != nil {
		return nil, err
	}
	r := &run{pagesAt: s.off}
	return r, decMode.Unmarshal(plain, r)
}

// readValues returns a term's list. It reads file only if the run was saved.
func (r *run) readValues(file io.ReaderAt, key Opener, term Term) ([]uint64, error) {
	from, to := r.Buckets[term%runBuckets], r.Buckets[term%runBuckets+1]
	if from == to || !r.mayHave(term) {
		return nil, nil
	}
	if r.postings != nil {
		return findValues(r.postings[from:to], term), nil
	}
	first, last := from/pageLen, (to-1)/pageLen
	sealed := make([]byte, int(last-first+1)*r.SealedPage)
	if _, err := file.ReadAt(sealed, r.pagesAt+int64(first)*int64(r.SealedPage)); err != nil {
		return nil, err
	}
	pages := sealed[:0] // A page is shorter than its seal, so it overwrites only what was opened.
	for page := first; page <= last; page++ {
		plain, err := key.Open(sealed[:r.SealedPage], r.makePageAD(page))
		if err != nil {
			return nil, err
		}
		pages = append(pages, plain...)
		sealed = sealed[r.SealedPage:]
	}
	return findValues(pages[from%pageLen:][:to-from], term), nil
}
