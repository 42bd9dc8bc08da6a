// Package terminal lays text out for the width of a terminal. Fill a Page with rows and render it:
//
//	screen, _ := terminal.Detect(os.Stdout, os.Getenv)
//	page := &terminal.Page{Screen: screen}
//	page.AddHead("LOGIN", "ROLE")
//	page.AddRow(terminal.Plain, "awa", "officer")
//	fmt.Print(page.Render())
//
// Nothing is cut short and no word is split, so that ids and secrets can be copied. A word that is wider than the screen stands
// on a line of its own, which the terminal folds. A long command goes on after a backslash, as a shell reads it.
package terminal
