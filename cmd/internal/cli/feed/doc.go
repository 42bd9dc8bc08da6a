// Package feed builds the commands for sharing with other countries: country and partner. Add the results of
// CountryCmd and PartnerCmd to the root command. The commands that use the offline country keys need no node; all
// others talk to a node over HTTPS.
package feed
