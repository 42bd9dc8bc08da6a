// Package config reads Vigie's configuration file. Call Find for the path and Load for the Config, which is plain data
// and safe to read from several goroutines.
//
// The file is strict YAML: one document and no unknown key. Load reports all problems at once, each as FILE:LINE with
// what to do, so that one edit can fix the file.
//
// example.yaml, which `vigie config example` prints and `vigie init` writes, documents every key with its default and
// the effect of changing it. A test keeps that file equal to Default.
package config
