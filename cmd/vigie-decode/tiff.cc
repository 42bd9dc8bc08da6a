#include <algorithm>
#include <cstring>
#include <vector>

#include <tiffio.h>
#include <unistd.h>

#include "decode.h"

// max_band_bytes bounds the rows that are held at once. A longer strip is decoded again for each band of it.
constexpr int64_t max_band_bytes = 24 << 20;
constexpr int max_directories = 16;

// judge_message ends the process on a message of libjpeg, which means lost pixels.
static void judge_message(const char *module, const char *, va_list) {
	if (module && !strcmp(module, "JPEGLib"))
		_exit(DAMAGED);
}

// open_tiff opens the one file that this process reads.
static TIFF *open_tiff(const std::string &file) {
	static FILE *stream = fmemopen(const_cast<char *>(file.data()), file.size(), "r");
	static toff_t size = file.size();
	TIFFSetErrorHandler(judge_message);
	TIFFSetWarningHandler(judge_message);
	auto read = [](thandle_t, void *out, tmsize_t count) -> tmsize_t { return fread(out, 1, count, stream); };
	auto seek = [](thandle_t, toff_t to, int from) -> toff_t { return fseeko(stream, to, from) ? -1 : ftello(stream); };
	return TIFFClientOpen("", "rm", stream, read, read, seek, [](thandle_t) { return 0; }, [](thandle_t) { return size; }, nullptr, nullptr);
}

// find_page goes to the one directory that is no preview and no mask.
static Status find_page(TIFF *tiff) {
	for (int n = 0, page = -1; n < max_directories; n++) {
		uint32_t kind = 0;
		TIFFGetField(tiff, TIFFTAG_SUBFILETYPE, &kind);
		if (!(kind & (FILETYPE_REDUCEDIMAGE | FILETYPE_MASK))) {
			if (page >= 0)
				break;
			page = n;
		}
		if (TIFFLastDirectory(tiff) || !TIFFReadDirectory(tiff))
			return TIFFSetDirectory(tiff, std::max(page, 0)) ? DONE : DAMAGED;
	}
	return SEVERAL_PAGES;
}

// write_rows writes the picture in stored position, with transparent pixels over white.
static Status write_rows(TIFFRGBAImage &image, uint32_t band_rows) {
	image.req_orientation = image.orientation;
	std::vector<uint32_t> band;
	for (uint32_t top = 0; top < image.height; top += band_rows) {
		size_t rows = std::min(band_rows, image.height - top);
		band.resize(rows * image.width);
		image.row_offset = top;
		if (!TIFFRGBAImageGet(&image, band.data(), image.width, rows))
			return DAMAGED;
		for (uint32_t p : band)
			for (uint32_t level : {TIFFGetR(p), TIFFGetG(p), TIFFGetB(p)})
				putchar_unlocked(std::min(level + 255 - TIFFGetA(p), 255u)); // The colours come multiplied by their alpha.
	}
	return DONE;
}

Status read_tiff(const Request &request, const std::string &file) {
	TIFF *tiff = open_tiff(file);
	if (Status found = tiff ? find_page(tiff) : DAMAGED; found != DONE)
		return found;
	TIFFRGBAImage image{};
	char why[1024];
	if (!TIFFRGBAImageOK(tiff, why) || !TIFFRGBAImageBegin(&image, tiff, 1, why))
		return RARE;
	// A piece is a strip or a tile, which libtiff decodes whole.
	uint32_t piece_rows = 0;
	TIFFGetFieldDefaulted(tiff, TIFFIsTiled(tiff) ? TIFFTAG_TILELENGTH : TIFFTAG_ROWSPERSTRIP, &piece_rows);
	int64_t piece_bytes = TIFFIsTiled(tiff) ? TIFFTileSize64(tiff) : TIFFStripSize64(tiff), width = image.width, height = image.height;
	if (!piece_rows || !piece_bytes || piece_bytes >> 40 || !width || !height || (width | height) >> 30)
		return DAMAGED;
	uint16_t compression = 0;
	TIFFGetField(tiff, TIFFTAG_COMPRESSION, &compression);
	int64_t band_rows = std::min<int64_t>(piece_rows, height);
	if (compression != COMPRESSION_JBIG) // libtiff can't stop within a strip of JBIG.
		band_rows = std::clamp<int64_t>(max_band_bytes / (4 * width), 1, band_rows);
	if (request.task == DECODE_TIFF)
		return write_rows(image, band_rows);
	int64_t measures[] = {width, height, piece_bytes * (image.isContig ? 1 : 4) + 4 * width * band_rows};
	fwrite(measures, sizeof measures, 1, stdout);
	return DONE;
}
