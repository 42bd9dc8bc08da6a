package request

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"math"
	"net/http"
	"strconv"
	"time"

	"github.com/labstack/echo/v4"

	"vigie/api/client"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// problemKind is the part of a problem that depends on its code alone.
type problemKind struct {
	status int
	title  string
	detail string
	// retry is the default Retry-After, 0 for none.
	retry time.Duration
}

// problemKinds maps each problem code to its status and words. It is only read. A code is never reused for something else.
var problemKinds = map[string]problemKind{
	"invalid_request": {400, "Invalid request", "One or more fields don't fit the contract at /openapi.json.", 0},
	"malformed_json":  {400, "Malformed JSON", "The body is not one valid JSON value in UTF-8.", 0},
	"malformed_form":  {400, "Malformed multipart body", "The parts or their order are not as the contract says.", 0},
	"body_missing":    {400, "Body missing", "This operation needs a body.", 0},
	"too_deep":        {400, "JSON nested too deeply", "At most 32 levels are accepted.", 0},
	"too_many_values": {400, "Too many JSON values", "The body holds more list items and members than any request " +
		"of this operation needs.", 0},
	"duplicate_key":  {400, "Duplicate key", "A JSON object names a member twice, and readers differ on which counts.", 0},
	"cursor_invalid": {400, "Invalid cursor", "Pass the page's next unchanged, with the same filters.", 0},
	"cursor_expired": {410, "Cursor expired", "The changes since this cursor are no longer known. Begin again with since=start.", 0},

	"if_match_invalid": {400, "Invalid If-Match", `If-Match is one revision in quotes, such as "3".`, 0},

	"unauthenticated":     {401, "Sign in first", "Send a session token or an API key that is still valid.", 0},
	"invalid_credentials": {401, "Wrong login or password", "", 0},
	"screen_locked":       {401, "The screen is locked", "Unlock this session with POST /v1/me/presence.", 0},

	"proof_required":     {403, "Prove who you are", "Give your password or passkey to POST /v1/me/presence, or sign in again.", 0},
	"access_unconfirmed": {403, "The account is not confirmed", "A restore has brought it back, and nobody has confirmed it yet.", 0},
	"offline_too_long":   {403, "Cut off for too long", "Beyond sign_in.offline, this machine serves only the desk and the second line.", 0},

	"forbidden":                {403, "Not allowed", "The role of this account doesn't have the permission.", 0},
	"password_change_required": {403, "New password required", "Set a new password with PUT /v1/me/password first.", 0},
	"provider_refused":         {403, "The identity provider's answer does not hold", "Begin again. The node's log has the cause.", 0},
	"provider_unmapped":        {403, "No role here", "The identity provider knows this person, and its claims give them no role here.", 0},
	"provider_due":             {403, "Sign in at the identity provider", "It has not vouched for this account for too long.", 0},
	"sign_in_again":            {403, "Sign in again", "This needs a session of the last ten minutes.", 0},
	"provider_one_factor": {403, "A second factor is needed", "This role needs two factors, and the identity provider has not said " +
		"that it asked for two. Set that up at the provider.", 0},
	"passkey_required": {403, "A passkey is needed too", "This account signs in with its password and a passkey, " +
		"in the web console. Scripts use an API key.", 0},
	"password_required": {403, "The password is needed too", "This account signs in with its password and a passkey.", 0},
	"passkey_due": {403, "Add a passkey first", "This account needs a passkey beside its password. " +
		"Add one in the web console.", 0},
	"cross_origin": {403, "Cross-origin request refused", "A request with the session cookie must come " +
		"from this node's own pages.", 0},
	"people_only": {403, "For people only", "Only a person may do this, not an API key: sign in with an account.", 0},
	"same_person": {403, "Another person must agree", "Whoever proposed a change can't accept it. " +
		"Refusing it takes it back.", 0},
	"foreign_origin": {403, "Another authority owns the item", "Only its origin changes it.", 0},
	"not_shared": {403, "Another service's data", "The rules between the services show yours less " +
		"than that: call its owner.", 0},
	"at_home": {403, "Changed at home", "This post follows the list of its home cluster: change it there. " +
		"While the post is cut off, a provisional entry matches here.", 0},
	"expired": {403, "Expired", "The token is past its end.", 0},

	"not_found":     {404, "Not found", "This node has nothing with that id.", 0},
	"unknown_route": {404, "No such address", "The contract at /openapi.json lists all addresses.", 0},
	"provider_off":  {404, "No identity provider here", "None is set up: see the settings sign_in.provider.", 0},
	"passkeys_off":  {404, "No passkeys here", "No address of this node lies in the setting sign_in.domain.", 0},
	"photo_absent":  {404, "No photo", "Only a template was enrolled.", 0},

	"method_not_allowed": {405, "Method not allowed", "The Allow header lists the methods of this address.", 0},
	"not_acceptable":     {406, "Not acceptable", "The answer's media type is not among those that Accept lists.", 0},
	"request_timeout":    {408, "The request came too slowly", "Send it again, smaller or over a better link.", 0},

	"exists": {409, "Already exists", "The id or login is taken.", 0},
	"duplicate_person": {409, "The person is on the list already", "errors names the entry that has the same document. " +
		"Change that one, link another case with same_person_as, or say in distinct_from why they are two people.", 0},
	"list_unreadable": {422, "The list can't be read", "errors names the cause and the remedy.", 0},
	"list_too_large":  {413, "The list is too large", "errors names the limit.", 0},
	"duplicate_face": {409, "Face already enrolled", "The entry has this very photo or template: " +
		"another photo of the person adds something.", 0},
	"may_have_expired": {409, "The entry may have expired", "Check with its owner, then repeat this with validity_checked.", 0},
	"clock_in_doubt":   {409, "The node's clock is in doubt", "Nothing is erased by date until the doubt has ended.", 0},
	"machine_expelled": {403, "This machine was taken out of its cluster", "Sign in at another node, and tell an administrator.", 0},
	"other_date":       {409, "The node's clock shows another date", "Correct the date, or set the machine's clock first.", 0},
	"clock_jump": {
		409, "The clock is too far ahead",
		"Set the clock. If it is right, raise node.max_clock_jump and restart the node.", 0,
	},

	"entry_ended":         {409, "The entry has ended", "This measure can't rest on it any more: follow the advice.", 0},
	"measure_not_allowed": {409, "The entry does not ask for this measure", "Record one of the measures in the record's instruction.", 0},
	"not_appointed": {
		403, "The home cluster has not appointed this account",
		"An administrator at home says who decides at an edge post: 'vigie cluster post account'. " +
			"That needs the link, so appoint every relief supervisor before the link fails.", 0,
	},
	"attachment_away": {503, "The node that holds the traveller does not answer", "Send the correction again when it is back.", 5},
	"not_confirmed": {409, "Nobody has confirmed it", "The record is no hit, and the file holds a listed person's data. " +
		"Ask for it with unconfirmed if a court looks into a mistake.", 0},
	"nothing_undone":    {409, "Nothing was undone", "The batch is undone already, or it wrote nothing: check its id.", 0},
	"bad_transition":    {409, "The lifecycle doesn't allow it", "What is withdrawn stays withdrawn; an entry can't go back to draft.", 0},
	"still_connected":   {409, "The list can be written", "This node has a quorum: create an ordinary entry, which all nodes get.", 0},
	"provisional_full":  {409, "Too many provisional entries", "This node takes no more: drop some that are over.", 0},
	"rotating":          {409, "An earlier key is still being replaced", "GET /v1/cluster/keys says how far that is.", 0},
	"no_second_encoder": {409, "No second encoder", "This node compares by one encoder: ask one that has faces.second configured.", 0},
	"not_repairable":    {409, "The photo can't be repaired", "It is not one face upside down: remove it, and enrol a photo again.", 0},
	"not_rotating": {409, "Nothing is being replaced", "The cluster has one certificate authority: " +
		"begin with the key authority, without finish.", 0},
	"no_other_voter": {409, "No other voter", "The cluster needs another voter for that: join one first.", 0},
	"no_edge_post":   {409, "No edge post", "This cluster follows no home: ask the node of the edge post itself.", 0},
	"last_administrator": {409, "The last administrator", "Nobody else could administer the cluster: " +
		"create another administrator first.", 0},
	"of_provider": {409, "Kept by the identity provider", "Role, post, service and password of this account are changed " +
		"there. It can be disabled here.", 0},
	"self_change": {409, "Not on oneself", "Another administrator has to change this.", 0},

	"family_conflict": {409, "A spelling belongs to another family", "errors says which spelling and which family. " +
		"Leave it out, extend that family instead, or propose it with allow_shared.", 0},

	"history_gone": {410, "Too long ago", "This node has forgotten that state of its list; ask a node that has run longer.", 0},

	"calibration_gone": {410, "No gallery of that calibration", "This node does not hold it; ask the node that the " +
		"search's audit event is from.", 0},

	"families_conflict":    {412, "The table has changed", "Look at the effect on the present table again and decide anew.", 0},
	"calibration_conflict": {412, "Another calibration is in force", "Read it again and decide anew from the one in force.", 0},
	"revision_conflict":    {412, "The data has changed", "Read it again and repeat the change on its present revision.", 0},

	"body_too_large":  {413, "The request is too large", "The contract's x-max-body and x-max-multipart say how much is accepted.", 0},
	"entry_too_large": {413, "The item is too large", "One item takes at most 64 KiB besides its photos: shorten its texts.", 0},

	"unsupported_media_type": {415, "Content type not accepted", "The contract lists the content types of this operation.", 0},
	"unsupported_encoding":   {415, "Content encoding not accepted", "Send the body without Content-Encoding.", 0},

	"invalid":              {422, "A rule is broken", "errors says which field and which rule.", 0},
	"idempotency_mismatch": {422, "Idempotency key used before", "The key belongs to another request; draw a new one.", 0},
	"mrz_malformed":        {422, "Not a machine-readable zone", "The lines are not those of a TD1, TD2, TD3, MRV-A or MRV-B document.", 0},
	"mrz_not_found":        {422, "No machine-readable zone found", "Take the picture again: all lines whole, sharp and without glare.", 0},
	"chip_malformed":       {422, "Not a data group of a chip", "Send DG1 and DG2 as the reader saved them.", 0},
	"mrz_check_digit": {422, "Wrong check digits", "Read the lines again, ask /v1/mrz for other readings, " +
		"or set mrz.accept_errors to search all the same.", 0},

	"manifest_unreadable": {422, "The manifest can't be read", "Send a PAXLST message, or a table with a column of names.", 0},
	"manifest_too_large":  {422, "The manifest is too large", "Split the file and screen each part.", 0},

	watchlist.FaceNone:          {422, "No face", "The photo shows no face.", 0},
	watchlist.FaceMultiple:      {422, "Several faces", "Pick one of the boxes.", 0},
	watchlist.FaceTooSmall:      {422, "Face too small", "Go closer.", 0},
	watchlist.FaceBoxUnknown:    {422, "No face in that box", "Take a box from an earlier answer for the same photo.", 0},
	watchlist.FaceTooBlurred:    {422, "Photo too blurred", "Hold the camera still and focus.", 0},
	watchlist.FaceOverexposed:   {422, "Face overexposed", "Use less light, or no flash.", 0},
	watchlist.FaceTurnedAway:    {422, "Face turned away", "Look straight at the lens.", 0},
	watchlist.FaceUnsupported:   {415, "Image format not accepted", "Send a photo in a usual format, or a PDF of one scanned page.", 0},
	watchlist.FaceCorrupt:       {422, "Damaged image", "The image can't be decoded.", 0},
	watchlist.FaceImageTooLarge: {413, "Image too large", "Send a smaller image.", 0},
	watchlist.FaceImageTooSmall: {422, "Image too small", "Send a larger image.", 0},
	watchlist.FaceModelMismatch: {422, "Another face model", "The template is not of the model that this cluster runs.", 0},
	watchlist.FaceBadTemplate: {
		422, "Invalid template", "A template has " + watchlist.TemplateDims + " finite values and is not all zero.", 0,
	},
	watchlist.FaceEngineAbsent:   {503, "No face engine", "This node can't read photos; names, documents and templates work.", 0},
	watchlist.FaceEngineOverload: {503, "Face engine busy", "Try again in a moment.", time.Second},

	"feed_refused": {422, "The partner's feed is refused", "It does not hold; nothing of it was taken over.", 0},

	"precondition_required": {428, "If-Match is required", "Send the revision that the change starts from.", 0},
	"budget_spent": {429, "Too much for one day", "This account has searched or been shown far more than a day's work; an incident is " +
		"open. An administrator can lift the browsing ban.", time.Hour},
	"too_many_attempts": {429, "Too many attempts", "Wait before the next one.", 5 * time.Second},

	"client_gone": {499, "The client went away", "", 0},
	"internal":    {500, "Internal error", "The node's log has the trace id.", 0},

	"provider_down": {503, "The identity provider does not answer", "Sign in with a password or a passkey meanwhile.", 30 * time.Second},

	"face_search_off": {503, "Face search is switched off", "An administrator has suspended it on all nodes. " +
		"Search by name or document.", time.Minute},
	"no_leader": {503, "No leader", "This node sees no quorum. Matching goes on; " +
		"writes and leader reads don't.", 2 * time.Second},
	"file_not_taken": {503, "Too few nodes took the file", "A photo or calibration file must be on a majority of the voters " +
		"before it counts; nothing was changed. Send it again once they are reachable (GET /v1/cluster).", 5 * time.Second},
	"overloaded": {503, "Busy", "Try again in a moment.", time.Second},
	"outcome_unknown": {503, "Outcome unknown", "The write may or may not have happened: send it again with " +
		"the same Idempotency-Key.", 2 * time.Second},
	"timeout": {503, "Took too long", "Try again in a moment.", 2 * time.Second},
	"index_not_reached": {503, "This node is behind", "It has not applied min_index yet, or does not " +
		"know this new session yet.", time.Second},
	"photo_not_here": {503, "Photo not here yet", "It is still on its way to this node.", 10 * time.Second},
	"not_ready":      {503, "Not ready", "The node is starting or stopping.", 2 * time.Second},
	"text_index_building": {503, "Text index not ready", "This node still reads its entries into the text index; GET /v1/cluster " +
		"shows how far it is. Search by name meanwhile (q), or ask another node.", 5 * time.Second},
	"audit_unavailable": {503, "Audit unavailable", "The audit log can't be written, so nothing is answered.", 10 * time.Second},

	"handing_over": {503, "The node is handing over", "The node is still sending the travellers that it alone holds, and was not " +
		"removed. Try again in a minute. To remove it without them, stop it first.", time.Minute},
	"member_away": {503, "A node is away", "Too few of the nodes answer that this needs; nothing was changed. " +
		"GET /v1/cluster shows which are away.", 5 * time.Second},
	"leader_stays": {503, "Leadership stays where it is", "The voter that was to lead does not answer, " +
		"or did not take over in time; nothing was changed. GET /v1/cluster shows how the nodes do.", 5 * time.Second},
	"upgrade_unfinished": {
		503, "Upgrade unfinished",
		"Not every node runs the version that this needs; nothing was written. Searches go on. Ask the operator to upgrade or remove " +
			"the nodes that 'vigie status' names.", time.Minute,
	},
	"post_removed": {503, "Post removed", "Its home has removed this post, which has no list: call the centre.", time.Minute},
	"node_diverged": {503, "Node diverged", "The node's state differs from the majority's. " +
		"Ask another node, and call the operator.", 10 * time.Second},
	"disk_stuck": {503, "The disk does not answer", "The node can't promise a write now; nothing was " +
		"written. Use another node.", 5 * time.Second},

	"disk_full": {507, "Disk full", "The disk has no room for the write; nothing was written. Matching goes on. " +
		"Make room on the node, or use another one.", 0},
}

// sentinels maps the domain's errors to codes.
var sentinels = []struct {
	err  error
	code string
}{
	// These come first, so that another error which is joined to them does not hide them.
	{watchlist.ErrOutcomeUnknown, "outcome_unknown"},
	{watchlist.ErrNotReplicated, "file_not_taken"},
	{watchlist.ErrHandingOver, "handing_over"},
	{watchlist.ErrMemberAway, "member_away"},
	{watchlist.ErrNotFound, "not_found"},
	{watchlist.ErrNoLeader, "no_leader"},
	{watchlist.ErrTooLarge, "entry_too_large"},
	{watchlist.ErrOverloaded, "overloaded"},
	{watchlist.ErrFaceSearchOff, "face_search_off"},
	{watchlist.ErrProvisionalFull, "provisional_full"},
	{watchlist.ErrTextBuilding, "text_index_building"},
	{watchlist.ErrDiskFull, "disk_full"},
	{watchlist.ErrDiverged, "node_diverged"},
	{watchlist.ErrRotating, "rotating"},
	{watchlist.ErrUpgrading, "upgrade_unfinished"},
	{watchlist.ErrDiskStuck, "disk_stuck"},
	{context.DeadlineExceeded, "timeout"},
	{context.Canceled, "client_gone"},
}

// outcomes maps the state machine's refusals to codes.
var outcomes = map[command.Code]string{
	command.NotFound:      "not_found",
	command.Conflict:      "revision_conflict",
	command.Exists:        "exists",
	command.IdemMismatch:  "idempotency_mismatch",
	command.Invalid:       "invalid",
	command.ForeignOrigin: "foreign_origin",
	command.BadTransition: "bad_transition",
	command.Expired:       "expired",
	command.PeopleOnly:    "people_only",
	command.SamePerson:    "same_person",

	command.LastAdministrator: "last_administrator",
	command.Duplicate:         "duplicate_person",
	command.AtHome:            "at_home",
}

// Error is an error with a problem code. It never holds a value that a client sent. Its cause goes to the log only.
type Error struct {
	Code     string
	Detail   string
	Retry    time.Duration
	Fields   []client.FieldProblem
	boxes    []client.Box
	measured *watchlist.FaceMeasure
	MRZ      *client.MrzResult
	// Advice says what to do, if the code alone does not.
	Advice   client.Advice
	Revision uint64
	// history says which indexes a replay can ask for; nil for other problems.
	history *watchlist.HistoryError
	Cause   error
	// isCounted tells that the metrics have this refusal for overload already.
	isCounted bool
}

// Error implements error.
func (e *Error) Error() string { return "problem " + e.Code }

// Status returns the HTTP status of the answer.
func (e *Error) Status() int { return problemKinds[e.Code].status }

// Title returns the short description of the problem's code.
func (e *Error) Title() string { return problemKinds[e.Code].title }

// Unwrap returns the cause.
func (e *Error) Unwrap() error { return e.Cause }

// HasCode reports whether err is answered with a problem code.
func HasCode(err error, code string) bool { return err != nil && AsError(err).Code == code }

// Fail returns the error of a problem code.
func Fail(code string) *Error { return &Error{Code: code} }

// FailDetail returns the error of a problem code, with other words than the code's own.
func FailDetail(code, detail string) *Error { return &Error{Code: code, Detail: detail} }

// Explain replaces the words of an error by those that details has for its code, if any.
func Explain(err error, details map[string]string) error {
	e := AsError(err)
	e.Detail = cmp.Or(details[e.Code], e.Detail)
	return e
}

// FailField returns the error of a problem code with one faulty field. rule and detail say what is wrong at pointer.
func FailField(code, pointer, rule, detail string) *Error {
	return &Error{Code: code, Fields: []client.FieldProblem{{Pointer: pointer, Code: rule, Detail: detail}}}
}

// ConvertRefusal returns the error for a command that the state machine refused.
func ConvertRefusal(r command.Result) error {
	code, ok := outcomes[r.Code]
	if !ok {
		return &Error{Code: "internal", Cause: errors.New("unknown outcome of a command")}
	}
	return &Error{Code: code, Fields: ConvertFields(r.Fields), Revision: r.Revision}
}

// ConvertFields converts the faulty fields of a domain error.
func ConvertFields(v watchlist.ValidationError) []client.FieldProblem {
	return wire.Map(v, func(f watchlist.FieldError) client.FieldProblem {
		return client.FieldProblem{Pointer: f.Pointer, Code: f.Code, Detail: f.Detail}
	})
}

// AsError finds the problem code of any error. An unknown error is internal.
func AsError(err error) *Error {
	var (
		own   *Error
		face  *watchlist.FaceError
		list  watchlist.ValidationError
		field watchlist.FieldError
		tooBg *http.MaxBytesError
		he    *echo.HTTPError
		past  *watchlist.HistoryError
		calib *watchlist.CalibrationError
		feed  *watchlist.FeedError
	)
	switch {
	case errors.As(err, &own):
		return own
	case errors.As(err, &face):
		if _, ok := problemKinds[face.Code]; ok {
			return &Error{Code: face.Code, Detail: face.Detail, boxes: wire.BoxesOut(face.Boxes), measured: face.Measure, Cause: face.Err}
		}
	case errors.As(err, &list):
		return &Error{Code: "invalid", Fields: ConvertFields(list)}
	case errors.As(err, &field):
		return &Error{Code: "invalid", Fields: ConvertFields(watchlist.ValidationError{field})}
	case errors.As(err, &past):
		return convertHistoryError(past)
	case errors.As(err, &calib):
		return convertCalibrationError(calib)
	case errors.As(err, &feed):
		return &Error{
			Code: "feed_refused", Detail: feed.Text(),
			Fields: []client.FieldProblem{{Pointer: "/file", Code: feed.Reason, Detail: feed.Text()}},
		}
	case errors.As(err, &tooBg):
		return failBodyTooLarge(tooBg.Limit)
	case errors.As(err, &he):
		return convertEchoError(he)
	}
	for _, s := range sentinels {
		if errors.Is(err, s.err) {
			return &Error{Code: s.code, Cause: err}
		}
	}
	return &Error{Code: "internal", Cause: err}
}

// convertHistoryError distinguishes an index that the node has forgotten from one that it has not reached.
func convertHistoryError(e *watchlist.HistoryError) *Error {
	code, what := "history_gone", "This node has forgotten that state of its list."
	if e.AsOf > e.Newest {
		code, what = "index_not_reached", "This node has not applied that index yet."
	}
	return &Error{
		Code: code, history: e, Detail: what + " It can answer as of index " + strconv.FormatUint(e.Oldest, 10) + " to " +
			strconv.FormatUint(e.Newest, 10) + ".",
	}
}

// convertCalibrationError names a version only if the cluster once had it in force, because other versions are the client's text.
func convertCalibrationError(e *watchlist.CalibrationError) *Error {
	if !e.Known {
		return FailField("invalid", "/calibration", "unknown_value", "no calibration of this version was ever in force")
	}
	return &Error{
		Code: "calibration_gone", Detail: "This node holds no gallery of calibration " + e.Version +
			", which that search was made under; ask the node that its audit event is from.",
	}
}

// convertEchoError translates the framework's errors; their messages may hold input and are dropped.
func convertEchoError(he *echo.HTTPError) *Error {
	switch he.Code {
	case http.StatusNotFound:
		return Fail("unknown_route")
	case http.StatusMethodNotAllowed:
		return Fail("method_not_allowed")
	case http.StatusRequestEntityTooLarge:
		return Fail("body_too_large")
	case http.StatusUnsupportedMediaType:
		return Fail("unsupported_media_type")
	case http.StatusBadRequest:
		return Fail("invalid_request")
	}
	return &Error{Code: "internal", Cause: errors.New("framework error " + strconv.Itoa(he.Code))}
}

// buildProblem builds the body of the answer.
func (e *Error) buildProblem(trace string) client.Problem {
	k := problemKinds[e.Code]
	p := client.Problem{
		Type: "urn:vigie:problem:" + e.Code, Title: k.title, Status: k.status, Code: e.Code,
		Detail: cmp.Or(e.Detail, k.detail), TraceId: trace, Errors: e.Fields, Boxes: e.boxes, Revision: int64(e.Revision),
	}
	if a, ok := watchlist.PhotoAdvice(e.Code); ok {
		p.Advice = wire.AdviceOut(a)
	}
	if a, ok := watchlist.DiskAdvice(e.Code, e.Cause); ok {
		p.Advice = wire.AdviceOut(a)
	}
	p.Advice = cmp.Or(e.Advice, p.Advice)
	if e.measured != nil {
		p.Measured = wire.MeasuredOut(*e.measured)
	}
	p.Mrz = watchlist.ValueOf(e.MRZ)
	if e.history != nil {
		p.OldestIndex, p.NewestIndex = int64(e.history.Oldest), int64(e.history.Newest)
	}
	return p
}

// write sends the problem over HTTP of a major version. It must not be called once the answer has begun.
func (e *Error) write(w http.ResponseWriter, major int, trace string) error {
	k := problemKinds[e.Code]
	if retry := max(e.Retry, k.retry); retry > 0 {
		w.Header().Set("Retry-After", strconv.Itoa(int(math.Ceil(retry.Seconds()))))
	}
	if k.status == http.StatusUnauthorized {
		w.Header().Set("WWW-Authenticate", "Bearer")
	}
	// What is left of the body isn't read. HTTP/2 ends the stream alone; there the header would end the connection, and curl would
	// drop the answer with it.
	if major == 1 && (k.status == http.StatusRequestTimeout || k.status == http.StatusRequestEntityTooLarge) {
		w.Header().Set("Connection", "close")
	}
	w.Header().Set("Content-Type", MediaProblem)
	w.WriteHeader(k.status)
	return json.NewEncoder(w).Encode(e.buildProblem(trace))
}

// PointAtPhoto adds a photo's place in the request to a face error, and returns other errors unchanged.
func PointAtPhoto(err error, pointer string) error {
	if _, ok := errors.AsType[*watchlist.FaceError](err); !ok {
		return err
	}
	e := AsError(err)
	e.Fields = []client.FieldProblem{{Pointer: pointer, Code: e.Code, Detail: e.Detail}}
	return e
}

// IsRetryable reports whether a failed write may succeed later, from this node or at the home of this edge post.
func IsRetryable(err error) bool {
	code := AsError(err).Code
	if code == "at_home" {
		return true
	}
	status := problemKinds[code].status
	return (status == http.StatusServiceUnavailable || status == http.StatusInsufficientStorage) && code != "node_diverged"
}

// FailWithAdvice returns the refusal of a verdict or a similar decision, with advice in three languages.
func FailWithAdvice(code string) *Error {
	e := Fail(code)
	if a, ok := watchlist.VerdictAdvice(code); ok {
		e.Advice = wire.AdviceOut(a)
	}
	switch code {
	case "same_person":
		e.Detail = "You have confirmed already: another person must do so too."
	case "bad_transition":
		e.Detail = "This record is decided. The second line can open it again with the verdict possible, and then decide anew."
	}
	return e
}
