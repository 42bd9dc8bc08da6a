#include <stddef.h>

typedef struct jpeg_reader jpeg_reader;

// start_jpeg reads all scans of a file, for a picture of eighths/8 of its size. It returns NULL if the file is damaged, or
// has another size than the caller has approved. The bytes must stay until close_jpeg.
jpeg_reader *start_jpeg(const unsigned char *bytes, size_t size, unsigned width, unsigned height, int eighths);

// read_jpeg_row writes the next row as red, green and blue. It returns 0 if it can't.
int read_jpeg_row(jpeg_reader *r, unsigned char *row, size_t size);

void close_jpeg(jpeg_reader *r);
