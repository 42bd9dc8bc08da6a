// Package linktest is a network link on loopback that a test can cut, slow and measure.
//
//	link := linktest.New(t)
//	link.LeadTo(serverAddress) // Clients call link.Addr().
//	link.LeadTo("")            // The link is cut.
package linktest
