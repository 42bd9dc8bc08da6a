package cli

import "vigie/api/client"

// Direction says which way an obstacle blocks, such as "to MLI".
func Direction(partner string, o client.PartnerObstacle) string {
	if o.Direction == "receiving" {
		return "from " + partner
	}
	return "to " + partner
}
