// Package eval holds what the evaluations share: goals, statistics, charts, the description of the machine, and reading of data.
//
// Its subpackages are the evaluations that ship in the program, behind 'vigie evaluate' and 'vigie calibrate'. A node runs none of them.
//
// The code in chart.go draws the line and bar charts of the evaluation reports as SVG.
//
// Fill in a Chart and call SVG. The viewer supplies the font, so the program embeds none.
package eval
