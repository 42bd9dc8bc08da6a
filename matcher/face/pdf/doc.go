// Package pdf draws the scanned pages of a PDF. Call ReadHeader, judge the pixels and the memory, then call DecodePage.
//
// pdfcpu reads the file's objects, and this package follows a page's operators to learn where its pictures lie and how large
// they are, which poppler's public interface does not tell. poppler, in the program vigie-decode, then draws that part of the
// page as a viewer would, at the pictures' own resolution. Text is drawn only if the file holds its font. Errors are those of
// package rows.
package pdf
