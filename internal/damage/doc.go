// Package damage recognises what a spreadsheet makes of a text when it retypes a cell or saves it in a poor encoding.
package damage
