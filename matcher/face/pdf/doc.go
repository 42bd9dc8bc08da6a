// Package pdf draws the scanned pages of a PDF. Call ReadHeader, judge the pixels and the memory, then call DecodePage.
//
// pdfcpu reads the file's objects and decrypts them. This package follows a page's operators to learn where its pictures
// lie, and draws them as a viewer would, so strips, layers, masks and rotation come out right. Text and line drawings are
// left out: they are no part of a scan. The drawing covers the page's pictures, at their own resolution. A page with a
// picture that can't be drawn faithfully, such as one in JBIG2, is refused. Errors are those of package rows.
package pdf
