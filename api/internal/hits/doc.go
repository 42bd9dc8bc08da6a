// Package hits serves what follows a lead: verdicts, the second line's queue, attachments, clearances, and the webhooks that
// notify other systems.
package hits
