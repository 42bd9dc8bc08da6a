// Package theft follows up a stolen node or edge post.
//
// A command.TheftReport opens the incident. Keep Responder.Run going on every node: the leader then takes the steps that are not
// done, so the work outlasts the request, a restart and a change of leader. ListTasks says what people must still do.
package theft
