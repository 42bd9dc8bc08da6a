// Package search keeps what a node searches faces with: its galleries across changes of calibration, and its stored photos. Create a
// Manager for each encoder with NewManager, call SetFiles, give the managers to the state machine as indexes, and then call
// Galleries.Start. The API searches through the Manager of the first encoder.
//
// A space is one calibration, the gallery that was projected with it, and the matcher over both. A search pins one
// space at its start, so no answer mixes two calibrations. When the cluster decides on another calibration, the
// Manager builds the next space beside the serving one, from the registry and the changes that arrive meanwhile, and
// swaps the two at one raft index. A node that can't get or use the file keeps its space and says so in its status.
//
// Each space keeps its files in a folder named after its version. A replaced space becomes an archive, which stays as
// long as the gallery's history reaches, so that a search can be replayed with its own calibration.
//
// The Manager of a second encoder follows the decisions on the calibration of both encoders and keeps no archives. The
// first encoder's matcher pins the second encoder's space for each search too.
//
// The code in reencode*.go runs stored photos through the face engine again.
//
// An Examiner says what the engine makes of one stored photo today, which also finds those that were enrolled upside
// down. A Reencoder uses it to give the photos that were enrolled without the node's second encoder that encoder's values,
// or to give those of earlier releases their unified quality score. Both let the photos of searches go first (Traffic).
//
// The Reencoder keeps nothing on disk: the model of each template says what is left to do, so any node with the encoder
// goes on where another stopped. docs/adr/0012-second-encoder.md has the reasons.
//
// The code in smallphoto*.go makes the small copies of listed photos that edge posts hold. SmallPhotoMaker.Make cuts a photo down to the
// enrolled person's head, so that the few bytes go to what an officer compares. CutHead gives the heads on a handover page one size.
//
// The code in engine*.go starts the face engine that a configuration asks for. A node calls StartWorker and gets an FaceEngine that encodes
// photos in a sandboxed child process; the child process calls RunWorker.
//
// LoadSecond, Kernel, ModelsDir, CalibrationFor and OpenPopulation load the other inputs of face matching. The server, 'vigie doctor' and
// the measuring commands share these functions, so all of them report a missing file in the same words.
package search
