//go:build cgo && !nodlib

#include <algorithm>
#include <cmath>
#include <memory>
#include <vector>

#include <ErrorCodes.h>
#include <GfxState.h>
#include <GlobalParams.h>
#include <PDFDoc.h>
#include <SplashOutputDev.h>
#include <splash/SplashBitmap.h>

#include "page.h"

namespace {

// These bound the drawing.
constexpr double max_pixels = 9e6, max_side = 12000;
// The drawing is made smaller, down to min_pixels, where it would not fit in max_memory beside a picture's decoder.
constexpr double min_pixels = 2e6, max_memory = 155e6;
// These bound the work on all pages together.
constexpr size_t max_pictures = 10000;
constexpr int max_checks = 20000; // poppler asks whether to go on after about ten operators.

// errors counts poppler's complaints. Their texts may quote the file, so they go nowhere.
thread_local unsigned errors;

void count_error(ErrorCategory category, Goffset, const char *) { errors += category != errSyntaxWarning; }

bool is_spent(void *checks) { return ++*static_cast<int *>(checks) > max_checks; }

std::unique_ptr<PDFDoc> open_document(const char *bytes, size_t size) {
	static auto *started = new GlobalParamsIniter(count_error); // never ended, since other threads may be at work
	(void)started;
	return std::make_unique<PDFDoc>(new MemStream(bytes, 0, size, Object(objNull)));
}

// Place is the visible part of a picture in points, with its pixels to a point.
struct Place {
	double left, top, right, bottom, scale;
	double area() const { return (right - left) * (bottom - top); }
};

// Survey notes the pictures that pages draw.
class Survey : public OutputDev {
public:
	explicit Survey(pdf_scan *scan) : scan(scan) {}
	std::vector<Place> places;

	bool upsideDown() override { return true; }
	bool useDrawChar() override { return false; }
	bool interpretType3Chars() override { return false; }

	void drawImageMask(GfxState *state, Object *ref, Stream *data, int w, int h, bool invert, bool smooth, bool within) override {
		if (note(state, data, w, h, 1, within))
			OutputDev::drawImageMask(state, ref, data, w, h, invert, smooth, within);
	}
	void drawImage(GfxState *state, Object *ref, Stream *data, int w, int h, GfxImageColorMap *colours, bool smooth, const int *key,
		bool within) override {
		if (note(state, data, w, h, colours->getNumPixelComps(), within))
			OutputDev::drawImage(state, ref, data, w, h, colours, smooth, key, within);
	}
	void drawMaskedImage(GfxState *state, Object *, Stream *data, int w, int h, GfxImageColorMap *colours, bool, Stream *mask,
		int mask_w, int mask_h, bool, bool) override {
		note(state, data, w, h, colours->getNumPixelComps(), false);
		note(state, mask, mask_w, mask_h, 1, false);
	}
	void drawSoftMaskedImage(GfxState *state, Object *, Stream *data, int w, int h, GfxImageColorMap *colours, bool, Stream *mask,
		int mask_w, int mask_h, GfxImageColorMap *, bool) override {
		note(state, data, w, h, colours->getNumPixelComps(), false);
		note(state, mask, mask_w, mask_h, 1, false);
	}

private:
	pdf_scan *scan;
	double largest_jpeg = 0;

	// note returns whether the picture's data lie within the page's operators and are few enough to be read past.
	bool note(GfxState *state, Stream *data, int w, int h, int components, bool within) {
		double pixels = double(w) * h;
		scan->pixels += pixels;
		if (data->getKind() == strJPX) // OpenJPEG holds the whole picture, at 32 bits a sample.
			scan->memory = std::max(scan->memory, 4 * components * pixels);
		if (data->getKind() == strDCT && !within && pixels > largest_jpeg) {
			largest_jpeg = pixels;
			Stream *coded = data->getNextStream();
			coded->reset();
			scan->jpeg_size = coded->doGetChars(PDF_JPEG_HEAD, scan->jpeg);
			coded->close();
		}
		const double *m = state->getCTM(); // It maps the unit square to the picture's place.
		Place p;
		state->getClipBBox(&p.left, &p.top, &p.right, &p.bottom);
		p.left = std::max(p.left, m[4] + std::min(m[0], 0.) + std::min(m[2], 0.));
		p.right = std::min(p.right, m[4] + std::max(m[0], 0.) + std::max(m[2], 0.));
		p.top = std::max(p.top, m[5] + std::min(m[1], 0.) + std::min(m[3], 0.));
		p.bottom = std::min(p.bottom, m[5] + std::max(m[1], 0.) + std::max(m[3], 0.));
		p.scale = std::sqrt(pixels / std::abs(m[0] * m[3] - m[1] * m[2]));
		if (p.right > p.left && p.bottom > p.top && std::isfinite(p.area()) && std::isnormal(p.scale) && places.size() <= max_pictures)
			places.push_back(p);
		return within && scan->pixels < 2e8;
	}
};

// frame_places chooses the part that holds all pictures, at the finest resolution of those that are more than a logo.
int frame_places(const std::vector<Place> &places, pdf_scan *scan) {
	Place all = places[0];
	double largest = 0, scale = 0;
	for (const Place &p : places) {
		all = {std::min(all.left, p.left), std::min(all.top, p.top), std::max(all.right, p.right), std::max(all.bottom, p.bottom), 0};
		largest = std::max(largest, p.area());
	}
	for (const Place &p : places)
		if (20 * p.area() >= largest)
			scale = std::max(scale, p.scale);
	double pixels = std::clamp((max_memory - scan->memory) / PDF_PIXEL_BYTES, min_pixels, max_pixels);
	scale = std::min({scale, std::sqrt(pixels / all.area()), max_side / std::max(all.right - all.left, all.bottom - all.top)});
	if (!(std::max({all.right, all.bottom, -all.left, -all.top}) * scale < 1e8))
		return PDF_DAMAGED;
	scan->dpi = 72 * scale;
	scan->left = std::lround(all.left * scale);
	scan->top = std::lround(all.top * scale);
	scan->width = std::max(1L, std::lround((all.right - all.left) * scale));
	scan->height = std::max(1L, std::lround((all.bottom - all.top) * scale));
	return PDF_OK;
}

// Painter draws all but text, and notices pictures whose data are damaged.
class Painter : public SplashOutputDev {
public:
	explicit Painter(SplashColorPtr paper) : SplashOutputDev(splashModeRGB8, 1, false, paper) {}
	bool damaged = false;

	bool interpretType3Chars() override { return false; }
	void drawChar(GfxState *, double, double, double, double, double, double, CharCode, int, const Unicode *, int) override {}
	void drawImage(GfxState *state, Object *ref, Stream *data, int w, int h, GfxImageColorMap *colours, bool smooth, const int *key,
		bool within) override {
		unsigned before = errors;
		SplashOutputDev::drawImage(state, ref, data, w, h, colours, smooth, key, within);
		// Scanners' fax codes often have a wrong row, which costs only that row.
		damaged |= errors != before && data->getKind() != strCCITTFax;
	}
};

} // namespace

int find_scan(const char *bytes, size_t size, pdf_scan *scan) try {
	auto document = open_document(bytes, size);
	if (!document->isOk())
		return document->getErrorCode() == errEncrypted ? PDF_PASSWORD : PDF_DAMAGED;
	int pages = document->getNumPages(), checks = 0;
	if (pages > PDF_MAX_PAGES)
		return PDF_TOO_COMPLEX;
	Survey survey(scan);
	for (int page = 1; page <= pages; page++) {
		size_t before = survey.places.size();
		if (!document->getPage(page))
			return PDF_DAMAGED;
		document->displayPage(&survey, page, 72, 72, 0, false, true, false, is_spent, &checks);
		if (checks > max_checks || survey.places.size() > max_pictures)
			return PDF_TOO_COMPLEX;
		if (survey.places.size() == before)
			continue;
		if (scan->page)
			return PDF_SEVERAL_PAGES;
		scan->page = page;
	}
	if (!scan->page)
		return pages ? PDF_NO_PICTURE : PDF_DAMAGED;
	return frame_places(survey.places, scan);
} catch (...) {
	return PDF_DAMAGED;
}

int draw_scan(const char *bytes, size_t size, const pdf_scan *scan, unsigned char **rgb) try {
	auto document = open_document(bytes, size);
	if (!document->isOk())
		return PDF_DAMAGED;
	SplashColor white = {255, 255, 255};
	Painter painter(white);
	painter.startDoc(document.get());
	int checks = 0;
	document->displayPageSlice(&painter, scan->page, scan->dpi, scan->dpi, 0, false, true, false, scan->left, scan->top, scan->width,
		scan->height, is_spent, &checks);
	if (checks > max_checks)
		return PDF_TOO_COMPLEX;
	SplashBitmap *bitmap = painter.getBitmap();
	if (painter.damaged || !bitmap || bitmap->getRowSize() != 3 * scan->width || bitmap->getHeight() != scan->height)
		return PDF_DAMAGED;
	*rgb = bitmap->takeData();
	return *rgb ? PDF_OK : PDF_DAMAGED;
} catch (...) {
	return PDF_DAMAGED;
}
