// Package raster turns the rows of samples that TIFF and PDF files hold into red, green and blue. Describe the rows in a
// Layout, and give ReadRows a reader of the decompressed bytes. Only one row is held at a time.
package raster
