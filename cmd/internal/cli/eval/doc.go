// Package eval builds the commands that manage models and measure accuracy: models, evaluate, calibrate and
// population. Add the result of ModelsCmd and its siblings to the root command. The commands run the face engine in
// their own process and need no node. This is the only part of the program that imports vigie/benchmarks.
package eval
