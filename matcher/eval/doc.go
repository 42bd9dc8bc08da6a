// Package eval holds what the evaluations share: goals, statistics, charts, the description of the machine, and reading of data.
//
// Its subpackages are the evaluations that ship in the program, behind 'vigie evaluate' and 'vigie calibrate'. A node runs none of them.
//
// The code in chart.go draws the line and bar charts of the evaluation reports as SVG.
//
// Fill in a Chart and call SVG. The viewer supplies the font, so the program embeds none.
//
// The code in gen*.go draws made-up names, entries and templates for benchmarks: the same seed gives the same values on every machine.
// Nothing it draws is a real person's record.
package eval
