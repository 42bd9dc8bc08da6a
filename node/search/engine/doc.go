// Package engine starts the face engine that a configuration asks for. A node calls StartWorker and gets an Engine
// that encodes photos in a sandboxed child process; the child process calls RunWorker.
//
// LoadSecond, Kernel, ModelsDir, CalibrationFor and OpenPopulation load the other inputs of face matching. The server,
// 'vigie doctor' and the measuring commands share these functions, so all of them report a missing file in the same
// words.
package engine
