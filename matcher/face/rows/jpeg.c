//go:build cgo && !nodlib

// libjpeg keeps all 64 coefficients of every block of a progressive file until the last scan: 324 MB for 108 megapixels.
// A smaller picture needs only the lowest frequencies, and later scans need to know of the others only whether they are
// zero. This file replaces libjpeg's arrays of blocks, through its memory manager, by arrays that keep just that.

#include <setjmp.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jpeglib.h>
#include <jerror.h>

#include "jpeg.h"

enum { MAX_SCANS = 64 };

struct jpeg_reader {
	struct jpeg_decompress_struct c; // first, so that libjpeg's pointer is ours
	struct jpeg_error_mgr errors;
	struct jpeg_progress_mgr progress;
	jmp_buf back;
	// kept is the side of the square of coefficients that is kept of each block.
	int kept;
};

// blocks holds the blocks of one component.
typedef struct {
	JDIMENSION width, height, most_rows;
	uint64_t *nonzero; // a bit for each coefficient
	JCOEF *low;
	// libjpeg works on whole blocks in window. Those from row first on are to be packed again if count is not 0.
	JBLOCKARRAY window;
	JDIMENSION first, count;
} blocks;

static void give_up(j_common_ptr c) { longjmp(((jpeg_reader *)c)->back, 1); }

// judge_message gives up on the warnings that mean lost pixels.
static void judge_message(j_common_ptr c, int level) {
	int code = c->err->msg_code;
	if (level < 0 && code != JWRN_EXTRANEOUS_DATA && code != JWRN_ADOBE_XFORM && code != JWRN_JFIF_MAJOR && code != JWRN_NOT_SEQUENTIAL)
		give_up(c);
}

static void limit_scans(j_common_ptr c) {
	if (((j_decompress_ptr)c)->input_scan_number > MAX_SCANS)
		give_up(c);
}

static void *allocate_zeros(j_common_ptr c, size_t size) { return memset(c->mem->alloc_large(c, JPOOL_IMAGE, size), 0, size); }

static jvirt_barray_ptr request_blocks(j_common_ptr c, int pool, boolean zero, JDIMENSION width, JDIMENSION height, JDIMENSION most_rows) {
	size_t kept = ((jpeg_reader *)c)->kept, count = (size_t)width * height;
	blocks *b = allocate_zeros(c, sizeof *b);
	b->width = width, b->height = height, b->most_rows = most_rows;
	b->nonzero = allocate_zeros(c, count * sizeof *b->nonzero);
	b->low = allocate_zeros(c, count * kept * kept * sizeof *b->low);
	b->window = c->mem->alloc_barray(c, JPOOL_IMAGE, width, most_rows);
	return (jvirt_barray_ptr)b;
}

static void pack_block(const JCOEF *block, int kept, uint64_t *nonzero, JCOEF *low) {
	uint64_t bits = 0;
	for (int i = 0; i < DCTSIZE2; i += 4) {
		uint64_t four;
		memcpy(&four, block + i, sizeof four);
		for (int k = i; four && k < i + 4; k++)
			bits |= (uint64_t)(block[k] != 0) << k;
	}
	*nonzero = bits;
	for (int y = 0; y < kept; y++)
		for (int x = 0; x < kept; x++)
			low[y * kept + x] = block[y * DCTSIZE + x];
}

// unpack_block gives the value 1 to the coefficients that nonzero names and that were not kept.
static void unpack_block(JCOEF *block, int kept, uint64_t nonzero, const JCOEF *low) {
	memset(block, 0, sizeof(JBLOCK));
	for (; nonzero; nonzero &= nonzero - 1)
		block[__builtin_ctzll(nonzero)] = 1;
	for (int y = 0; y < kept; y++)
		for (int x = 0; x < kept; x++)
			block[y * DCTSIZE + x] = low[y * kept + x];
}

// access_blocks gives rows of blocks: writable ones to a scan, and the others to the inverse transform.
static JBLOCKARRAY access_blocks(j_common_ptr c, jvirt_barray_ptr array, JDIMENSION first, JDIMENSION count, boolean writable) {
	blocks *b = (blocks *)array;
	int kept = ((jpeg_reader *)c)->kept;
	if (count > b->most_rows || first > b->height || count > b->height - first)
		give_up(c);
	size_t at = (size_t)b->first * b->width;
	for (JDIMENSION y = 0; y < b->count; y++)
		for (JDIMENSION x = 0; x < b->width; x++, at++)
			pack_block(b->window[y][x], kept, b->nonzero + at, b->low + at * kept * kept);
	at = (size_t)first * b->width;
	for (JDIMENSION y = 0; y < count; y++)
		for (JDIMENSION x = 0; x < b->width; x++, at++)
			unpack_block(b->window[y][x], kept, writable ? b->nonzero[at] : 0, b->low + at * kept * kept);
	b->first = first, b->count = writable ? count : 0;
	return b->window;
}

static int read_scans(jpeg_reader *r, const unsigned char *bytes, size_t size, unsigned width, unsigned height) {
	j_decompress_ptr c = &r->c;
	c->err = jpeg_std_error(&r->errors);
	r->errors.error_exit = give_up;
	r->errors.emit_message = judge_message;
	if (setjmp(r->back))
		return 0;
	jpeg_create_decompress(c);
	c->mem->request_virt_barray = request_blocks;
	c->mem->access_virt_barray = access_blocks;
	r->progress.progress_monitor = limit_scans;
	c->progress = &r->progress;
	jpeg_mem_src(c, bytes, size);
	jpeg_read_header(c, TRUE);
	if (c->image_width != width || c->image_height != height || c->num_components > 3 || c->arith_code)
		return 0;
	c->scale_num = r->kept;
	c->scale_denom = DCTSIZE;
	c->out_color_space = JCS_RGB;
	c->dct_method = JDCT_ISLOW;
	c->do_block_smoothing = FALSE;
	return jpeg_start_decompress(c);
}

jpeg_reader *start_jpeg(const unsigned char *bytes, size_t size, unsigned width, unsigned height, int eighths) {
	jpeg_reader *r = calloc(1, sizeof *r);
	if (!r)
		return NULL;
	r->kept = eighths;
	if (read_scans(r, bytes, size, width, height))
		return r;
	close_jpeg(r);
	return NULL;
}

int read_jpeg_row(jpeg_reader *r, unsigned char *row, size_t size) {
	if (size != 3 * (size_t)r->c.output_width)
		return 0;
	if (setjmp(r->back))
		return 0;
	return jpeg_read_scanlines(&r->c, &row, 1) == 1;
}

void close_jpeg(jpeg_reader *r) {
	jpeg_destroy_decompress(&r->c);
	free(r);
}
