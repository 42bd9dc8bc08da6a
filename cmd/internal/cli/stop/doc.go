// Package stop builds the commands for what follows a lead: hit, with verdicts, measures, clearances and webhooks.
// Add the result of HitCmd to the root command. Every command talks to a node over HTTPS.
package stop
