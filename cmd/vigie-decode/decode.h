// This is the protocol of vigie-decode, whose other end is matcher/face/internal/decoder.
//
// The program writes the greeting. Then it reads a Request and a file, over and over, in the machine's byte order. It answers
// with rows of row_bytes, each after the byte ROW, and ends the answer with another Status.
#pragma once

#include <cstdint>
#include <string>

constexpr char greeting[] = "vigie-decode 1\n";

enum Task : int64_t { MEASURE_TIFF, DECODE_TIFF, DRAW_PDF };
enum Status { DONE, DAMAGED, RARE, SEVERAL_PAGES, OVER_LIMIT, ROW };

struct Request {
	Task task;
	int64_t file_bytes, row_bytes, rows;
	// These choose a PDF's page, from 0, and the first pixel that is drawn of it.
	int64_t page, left, top;
	double dpi;
};

// These write rows of red, green and blue to standard output. MEASURE_TIFF gives one row: width, height and memory, 64 bits each.
Status read_tiff(const Request &request, const std::string &file);
Status draw_pdf(const Request &request, const std::string &file);
