// Package admission shares a busy node fairly among accounts. A Queue hands out the seats in which work runs, and an UploadRoom
// the memory that request bodies take.
//
// The order in a queue depends only on who asks for what, never on how long work took or what it found.
package admission
