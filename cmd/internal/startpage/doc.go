// Package startpage serves the demonstration's start page, and the console behind it without a sign-in.
//
// It speaks plain HTTP, so that a browser warns of no certificate, and passes the console's requests on to a real node with the
// session of the role that the visitor has chosen. Only 'vigie demo' runs it. The page's source is in api/console/web/demo.
package startpage
