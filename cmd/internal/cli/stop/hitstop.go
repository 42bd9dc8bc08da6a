package stop

import (
	"strings"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

// writeStop prints a traveller's ticket. If he has several leads, it adds the one order for him and how each lead stands.
func writeStop(w *cli.Printer, stop *client.TravellerStop) {
	if stop == nil {
		return
	}
	w.Field("ticket", stop.Ticket)
	if len(stop.Leads) < 2 {
		return
	}
	w.Fieldf("traveller", "%s (record %s)", strings.ToUpper(w.Advice(stop.Instruction.Title)), stop.RecordId)
	for _, l := range stop.Leads {
		w.Fieldf("lead", "%s (record %s)", w.Text("%s: %s", cli.Dash(l.EntryName), w.Advice(l.Title)), l.Id)
	}
}

func findTicket(stop *client.TravellerStop) string {
	if stop == nil {
		return cli.Dash("")
	}
	return stop.Ticket
}

// formatTicket puts the hyphen into a ticket that was typed without it. The node refuses whatever is no ticket.
func formatTicket(typed string) string {
	digits := strings.NewReplacer("-", "", " ", "").Replace(typed)
	if len(digits) != 6 {
		return typed
	}
	return digits[:3] + "-" + digits[3:]
}
