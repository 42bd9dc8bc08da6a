// Package policy serves the decisions on how the cluster searches: face calibration, spelling families and search rules.
package policy
