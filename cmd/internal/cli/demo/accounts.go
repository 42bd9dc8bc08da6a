package demo

// The posts of Utopia. The visitor works at centralPost, whose desk asks the centre, and at edgePost, which has its own machine.
const (
	centralPost = "Pont"
	edgePost    = "lagune"
)

// roles are the roles that people have. Each has an account at the centre whose login is the role's name.
var roles = []string{"officer", "supervisor", "keeper", "administrator", "auditor"}

// edgePrefix starts the logins of the edge post's staff.
const edgePrefix = edgePost + "."

// homeAccounts are Utopia's accounts. A chief gives the other of the two confirmations that an arrest needs.
var homeAccounts = []account{
	{"officer", "officer", centralPost, "Agent SPÉCIMEN"},
	{"supervisor", "supervisor", centralPost, "Superviseur SPÉCIMEN"},
	{"chief", "supervisor", centralPost, "Chef SPÉCIMEN"},
	{"keeper", "keeper", centralPost, "Gestionnaire SPÉCIMEN"},
	{"administrator", "administrator", centralPost, "Administrateur SPÉCIMEN"},
	{"auditor", "auditor", centralPost, "Auditeur SPÉCIMEN"},
	{edgePrefix + "officer", "officer", edgePost, "Agent SPÉCIMEN"},
	{edgePrefix + "supervisor", "supervisor", edgePost, "Superviseur SPÉCIMEN"},
	{edgePrefix + "chief", "supervisor", edgePost, "Chef SPÉCIMEN"},
}

var neighbourAccount = account{"administrator", "administrator", "DEMO Mali", "Administrateur SPÉCIMEN"}
