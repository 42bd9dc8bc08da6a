// Package chart draws the line and bar charts of the evaluation reports as SVG.
//
// Fill in a Chart and call SVG. The viewer supplies the font, so the program embeds none.
package chart
