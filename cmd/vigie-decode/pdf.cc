#include <cstdio>

#include <poppler-document.h>
#include <poppler-page-renderer.h>
#include <poppler-page.h>
#include <unistd.h>

#include "decode.h"

// judge_message ends the process if a library says that pixels are lost, since poppler would draw the page without them. Other
// messages are about fonts, repaired objects, or a wrong row of fax codes, which scanners often write.
static void judge_message(const std::string &message, void *) {
	for (const char *words : {"Out of memory", "Bogus memory allocation", "Couldn't allocate"})
		if (message.find(words) != message.npos)
			_exit(OVER_LIMIT);
	for (const char *words : {"flate stream", "LZW stream", "JBIG2", "JPX Stream.", "start of jpeg", "premature end", "bad Huffman code",
		     "Bad image parameters", "Unknown filter"})
		if (message.find(words) != message.npos)
			_exit(DAMAGED);
}

Status draw_pdf(const Request &request, const std::string &file) {
	poppler::set_debug_error_function(judge_message, nullptr);
	// libjpeg and poppler's allocator write their messages to stderr.
	auto judge_line = [](void *, const char *line, size_t size) -> ssize_t {
		judge_message({line, size}, nullptr);
		return size;
	};
	stderr = fopencookie(nullptr, "w", {nullptr, judge_line, nullptr, nullptr});
	setlinebuf(stderr);

	// Nothing is freed, since the process ends with the page.
	poppler::document *document = poppler::document::load_from_raw_data(file.data(), file.size());
	poppler::page *page = document && !document->is_locked() ? document->create_page(request.page) : nullptr;
	if (!page)
		return DAMAGED;
	poppler::page_renderer renderer;
	renderer.set_image_format(poppler::image::format_rgb24);
	int width = request.row_bytes / 3;
	poppler::image drawn = renderer.render_page(page, request.dpi, request.dpi, request.left, request.top, width, request.rows);
	if (drawn.width() != width || drawn.height() != request.rows)
		return DAMAGED;
	for (int64_t y = 0; y < request.rows; y++)
		fwrite(drawn.const_data() + y * drawn.bytes_per_row(), 3, width, stdout);
	return DONE;
}
