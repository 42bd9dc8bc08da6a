#include <stddef.h>

#ifdef __cplusplus
extern "C" {
#endif

enum { PDF_OK, PDF_DAMAGED, PDF_PASSWORD, PDF_NO_PICTURE, PDF_SEVERAL_PAGES, PDF_TOO_COMPLEX };
enum { PDF_MAX_PAGES = 50, PDF_JPEG_HEAD = 256 << 10 };
// PDF_PIXEL_BYTES is what a pixel of the drawing takes: once in the page and once in the scaled picture, each with alpha.
enum { PDF_PIXEL_BYTES = 8 };

// pdf_scan says where a file's pictures are.
typedef struct {
	int page;
	// The part of the page to draw, in pixels at dpi.
	double dpi;
	int left, top, width, height;
	// pixels counts those of all pictures, and memory is the most bytes that the decoder of one of them holds.
	double pixels, memory;
	unsigned char jpeg[PDF_JPEG_HEAD];
	int jpeg_size;
} pdf_scan;

// find_scan looks through the pages without decoding a picture.
int find_scan(const char *bytes, size_t size, pdf_scan *scan);

// draw_scan gives rows of red, green and blue, which the caller frees.
int draw_scan(const char *bytes, size_t size, const pdf_scan *scan, unsigned char **rgb);

#ifdef __cplusplus
}
#endif
