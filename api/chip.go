package api

import (
	"context"
	"errors"
	"strconv"
	"strings"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/chip"
	"vigie/watchlist/mrz"
)

// ReadChip gives the zone and the portrait in a chip's files. Both live in this call alone.
func (s *service) ReadChip(ctx context.Context, req gen.ReadChipRequestObject) (gen.ReadChipResponseObject, error) {
	if !hasChip(*req.Body) {
		return nil, failField("invalid_request", "/dg1", "required", "send dg1, dg2 or both")
	}
	lines, portrait, err := readDataGroups(*req.Body, "")
	if err != nil {
		return nil, err
	}
	out := gen.ChipReading{Lines: lines, Chip: makeChipNotice()}
	if lines != nil {
		d, err := mrz.ParseAt(lines, s.opt.Now().Year())
		if err != nil {
			return nil, replacePointers(convertMRZError(err, ""), "/lines", "/dg1")
		}
		out.Result = *mrzOut(&d, "", s.opt.Now())
	}
	if portrait != nil {
		err = s.usePageReader(ctx, func(pages PageReader) (err error) {
			out.Portrait, err = pages.ConvertToJPEG(ctx, portrait)
			return err
		})
		if err != nil {
			return nil, pointAtPhoto(err, "/dg2")
		}
	}
	return gen.ReadChip200JSONResponse(out), nil
}

func hasChip(in gen.ChipInput) bool { return len(in.Dg1)+len(in.Dg2) > 0 }

func makeChipNotice() gen.ChipNotice {
	return gen.ChipNotice{SignatureVerified: false, Advice: adviseOnMRZ(mrz.AdviceChipUnverified)}
}

// readDataGroups returns the lines of DG1 and the image of DG2, each nil if its file is absent.
// under is the pointer of the object that holds the files.
func readDataGroups(in gen.ChipInput, under string) (lines []string, portrait []byte, err error) {
	if len(in.Dg1) > 0 {
		if lines, err = chip.ReadDG1(in.Dg1); err != nil {
			return nil, nil, failField("chip_malformed", under+"/dg1", "chip_malformed", err.Error())
		}
	}
	if len(in.Dg2) > 0 {
		if portrait, err = chip.ReadDG2(in.Dg2); err != nil {
			return nil, nil, failField("chip_malformed", under+"/dg2", "chip_malformed", err.Error())
		}
	}
	return lines, portrait, nil
}

// readDocument adds the zone and the chip of a request to the probe, and words the zone for the
// answer. It returns nil if there is no zone.
func (s *service) readDocument(in *gen.MatchRequest, p *watchlist.Probe) (*gen.MrzResult, error) {
	lines, portrait, err := readDataGroups(in.Chip, "/chip")
	switch {
	case err != nil:
		return nil, err
	case lines != nil && len(in.Mrz.Lines) > 0:
		return nil, failField("invalid_request", "/chip/dg1", "not_here", "a search takes one zone: send mrz or chip.dg1")
	case portrait != nil && len(p.Photos) >= maxPhotos:
		return nil, failField("invalid_request", "/chip/dg2", "too_many", "at most "+strconv.Itoa(maxPhotos)+" photos, the chip's among them")
	case portrait != nil:
		p.Photos = append(p.Photos, watchlist.Photo{Bytes: portrait, Source: watchlist.SourceDocument})
	}
	if lines == nil {
		return s.readMRZ(&in.Mrz, p)
	}
	zone, err := s.readMRZ(&gen.MrzInput{Lines: lines, AcceptErrors: in.Chip.AcceptErrors}, p)
	if err != nil {
		return nil, replacePointers(err, "/mrz/lines", "/chip/dg1")
	}
	zone.Advice = append(zone.Advice, gen.MrzAdvice{Code: mrz.AdviceChipUnverified, Advice: adviseOnMRZ(mrz.AdviceChipUnverified)})
	return zone, nil
}

// pointAtChip points an error about the probe's last photo at DG2, if that photo came from there.
func pointAtChip(err error, in *gen.MatchRequest) error {
	if len(in.Chip.Dg2) == 0 {
		return err
	}
	return replacePointers(err, "/photos/"+strconv.Itoa(len(in.Photos)), "/chip/dg2")
}

// replacePointers replaces the pointers of a problem that begin with a prefix.
func replacePointers(err error, prefix, pointer string) error {
	if problem, ok := errors.AsType[*apiError](err); ok {
		for i := range problem.fields {
			if strings.HasPrefix(problem.fields[i].Pointer, prefix) {
				problem.fields[i].Pointer = pointer
			}
		}
	}
	return err
}
