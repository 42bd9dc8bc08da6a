// Command install checks and installs dlib's models or the ONNX Runtime:
//
//	go run ./models/cmd/install models|runtime FROM TO
//
// For the models, FROM is a folder, an address or the word "makers". For the runtime, it is the unpacked npm package.
//
// It does the work of 'vigie models install' and 'vigie models add-runtime' for the Makefile, which would otherwise have
// to compile the whole program for it.
package main
