package regiontest

// sample is a valid request for an operation. $name stands for a thing of things_test.go. A sample that changes or ends a thing
// names a new one, so that the rest of the sweep finds the region as it was.
type sample struct {
	// target names the thing for the first parameter of the path, if that is not the thing of the parameter's name.
	target      string
	query, body string
	// refusal is the code with which the handler answers at the home, if the region lacks what a success needs.
	refusal string
	// refusalAtPost is the same for an operation on stops at the edge post.
	refusalAtPost string
}

// sweptLast lists, in their order, the operations that change the region for good.
var sweptLast = []string{
	"setPartnerBodyVersion", "rotatePartner", "rotateDataKey", "addPartner", "setUpCountry", "openEpoch", "replaceCountryKeys",
	"removePartner", "changeMyPassword",
}

const (
	reason    = `{"reason":"by order of the court"}`
	purpose   = `"purpose":"test","reason":"a trial"`
	image     = `"image":"AAAA"`
	assertion = `{"ticket":"AAAA","id":"AAAA","client_data":"AAAA","authenticator_data":"AAAA","signature":"AAAA","user":"AAAA"}`
	caseStep  = `{"act":"note","text":"the office was called"}`
)

// samples holds a sample for each operation that needs more than its path, or that cannot succeed here.
var samples = map[string]sample{
	// Signing in. The nodes have neither passkeys nor an identity provider.
	"createSession":          {body: `{"login":"$officerLogin","password":"$password"}`},
	"changeMyPassword":       {body: `{"old":"$password","new":"quite another sentence"}`},
	"confirmPresence":        {body: `{"password":"$password"}`},
	"createPasskeySession":   {body: assertion, refusal: "passkeys_off"},
	"createPasskeyChallenge": {refusal: "passkeys_off"},
	"beginMyPasskey":         {body: `{"password":"$password"}`, refusal: "passkeys_off"},
	"addMyPasskey": {
		body: `{"ticket":"AAAA","id":"AAAA","name":"desk","client_data":"AAAA","attestation":"AAAA"}`, refusal: "passkeys_off",
	},
	"removeMyPasskey":       {refusal: "not_found"},
	"removeUserPasskey":     {refusal: "not_found"},
	"startProviderSession":  {refusal: "provider_off"},
	"finishProviderSession": {query: "code=a&state=b", refusal: "provider_off"},
	"endProviderSessions":   {body: "logout_token=a.b.c", refusal: "provider_off"},

	// Accounts.
	"createUser":  {body: `{"login":"$unique","password":"$password","role":"officer"}`},
	"updateUser":  {body: `{"disabled":true}`},
	"liftStop":    {body: reason},
	"importStaff": {body: `{"file":"base64(login,role` + "\n" + `$unique,officer)","dry_run":true}`},
	"createKey":   {body: `{"label":"$unique","role":"officer"}`},

	// Searches. The nodes have no face engine.
	"match":         {body: "$probe"},
	"matchManifest": {body: `{"file":"base64(name,birth` + "\n" + `$listedName,$listedBirth)",` + purpose + `}`},
	"readMrz": {
		body: `{"lines":["P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<","L898902C36UTO7408122F1204159ZE184226B<<<<<10"]}`,
	},
	"scanMrz":           {body: `{` + image + `}`, refusal: "face_engine_absent"},
	"readChip":          {body: `{"dg1":"AAAA"}`, refusal: "chip_malformed"},
	"convertPhoto":      {body: `{` + image + `}`, refusal: "face_engine_absent"},
	"judgePhoto":        {body: `{"photo":{` + image + `}}`, refusal: "face_engine_absent"},
	"replaySearch":      {body: `{"templates":[$template],"as_of_index":$index,` + purpose + `}`},
	"addFace":           {target: "newEntry", body: `{"template":$template}`},
	"repairFace":        {body: reason, refusal: "photo_absent"},
	"removeFace":        {target: "newWithFace"},
	"getFacePhoto":      {refusal: "photo_absent"},
	"listThumbnails":    {body: `{"entries":["$entry"]}`},
	"requestReencoding": {body: reason, refusal: "no_second_encoder"},
	"switchFaceSearch":  {body: `{"on":true,"reason":"as before"}`},
	"adoptCalibration":  {body: `{"file":"djI=","previous":"v1","reason":"on more people","dry_run":true}`, refusal: "invalid"},

	// The list. A node takes provisional entries only while it is cut off.
	"createEntry":         {body: "$entryBody"},
	"replaceEntry":        {target: "newEntry", body: "$entryBody"},
	"updateEntry":         {target: "newEntry", body: `{"contact":"+221 33 000 00 00"}`},
	"withdrawEntry":       {target: "newEntry", body: `{"kind":"lifted","reason":"by order of the court"}`},
	"relistEntry":         {target: "newWithdrawn", body: reason},
	"mergeEntry":          {target: "newEntry", body: `{"into":"$otherEntry","reason":"listed twice"}`},
	"searchEntries":       {body: `{"q":"$listedName",` + purpose + `}`},
	"entryImpact":         {body: `{` + purpose + `}`},
	"decideAlertOverride": {target: "newNameOnly", body: `{"step":"propose","reason":"a dangerous man"}`},
	"eraseRecords":        {body: `{"records":["$newWithdrawn"],"reason":"by order of the court"}`},
	"exportList":          {body: `{"format":"jsonl","reason":"for the archive"}`},
	"markCanary":          {body: `{"entry_id":"$newEntry","reason":"a trial"}`},
	"previewChange":       {body: `{"undo_import":"$newEntryImport"}`},
	"createProvisional":   {body: "$entryBody", refusal: "still_connected"},
	"acceptProvisional":   {refusal: "not_found"},
	"discardProvisional":  {body: reason, refusal: "not_found"},
	"createReport":        {body: "$reportBody"},
	"replaceReport":       {target: "newReport", body: "$reportBody"},
	"withdrawReport":      {target: "newReport", body: reason},

	// Imports.
	"readList":           {body: `{"file":"base64(name,birth` + "\n" + `$listedName,$listedBirth)"}`},
	"readValues":         {body: `{"values":[{"kind":"birth","text":"14/03/1980"}]}`},
	"recognisePersons":   {body: `{"persons":[{"line":1,"name":"$listedName","birth":"$listedBirth"}]}`},
	"importEntries":      {target: "unique", body: `{"lines":[{"line":1,"entry":$entryBody}]}`},
	"importReports":      {target: "unique", body: `{"lines":[{"line":1,"report":$reportBody}]}`},
	"changeEntries":      {target: "unique", body: `{"filter":{},"entries":["$newEntry"],"add_releasable_to":["GMB"],"reason":"agreed"}`},
	"withdrawGone":       {target: "unique", body: `{"entries":[{"entry_id":"$newEntry"}],"reason":"gone from the list"}`},
	"rememberListSource": {target: "newEntryImport", body: `{"name":"gazette"}`},
	"getListSource":      {query: "name=gazette"},
	"undoImport":         {target: "newEntryImport", body: reason},
	"undoReports":        {target: "newReportImport", body: reason},

	// Stops. The lasting record, "adjudication", is a prisoner's.
	"giveVerdict":          {body: `{"receipt":"$receipt","entry_id":"$leadEntry","verdict":"possible"}`},
	"skipLead":             {body: `{"receipt":"$receipt","entry_ids":["$leadEntry"]}`},
	"attachTraveller":      {target: "ownReferral", body: `{"token":"$attachToken","traveller":$papers}`},
	"correctTraveller":     {target: "newWaiting", body: `{"traveller":$papers}`},
	"decideAdjudication":   {target: "newWaiting", body: `{"verdict":"not_same_person","grounds":["fingerprints"]}`},
	"addFollowUp":          {target: "newHit", body: `{"measure":"arrested"}`},
	"noteFreed":            {target: "newHandedOver", body: `{}`, refusalAtPost: "at_home"},
	"noteSighting":         {body: `{"receipt":"$objectReceipt","traveller":{"names":["$travellerName"]}}`},
	"followAdjudications":  {query: "since=0.0"},
	"getHandover":          {query: "recipient=Gendarmerie"},
	"clearTraveller":       {target: "newRuledOut", body: "$clearance"},
	"withdrawClearance":    {target: "newCleared", body: reason},
	"exportDossier":        {body: `{"recipient":"the prosecutor","reason":"for the trial"}`},
	"acknowledgeHitReport": {target: "newHitReport", refusalAtPost: "at_home"},

	// Rules that two administrators decide.
	"changeSettings":     {body: `{"values":{"match.travellers_per_day":"2000"}}`},
	"proposeSearchRules": {body: `{"target_fpir":0.001,"minors_fpir":0.0001,"reason":"fewer false alarms"}`},
	"reviewSearchRules":  {target: "rulesChange", body: `{"accept":false,"reason":"not measured"}`},
	"proposeFamilyChange": {body: `{"kind":"extend","family":"Diallo","spellings":["$spelling"],"source":"civil register",
		"justification":"seen on both sides"}`},
	"getFamilyChange":    {target: "familyChange"},
	"reviewFamilyChange": {target: "familyChange", body: `{"accept":false,"reason":"not in the register","revision":$familiesRevision}`},

	// The cluster. The home is its only member, and was never restored.
	"createJoinToken":    {body: `{"role":"nonvoter"}`},
	"removeMember":       {refusal: "no_other_voter"},
	"transferLeadership": {refusal: "no_other_voter"},
	"rotateDataKey":      {body: `{"key":"node","reason":"it is due"}`},
	"fetchBackup":        {target: "unique", refusal: "not_found"},
	"confirmBackupKey":   {body: `{"recipient":"age1other","opened":true}`, refusal: "invalid"},
	"confirmClock":       {body: `{"date":"$today"}`},
	"confirmRestore":     {body: reason, refusal: "invalid"},
	"reportTheft":        {body: `{"machine":"$newPost"}`},
	"moveHome":           {body: `{"addresses":["$homeAddress"]}`, refusal: "no_edge_post"},
	"inviteEdgePost":     {body: `{"name":"$unique","addresses":["$homeAddress"]}`},
	"updateEdgePost":     {body: `{"phone":"+221 33 000 00 00"}`},
	"removeEdgePost":     {target: "newPost"},
	"setPostAccount":     {body: `{"decides":true,"disabled":false}`},

	// Partners. No feed is paused, and no certificate is signed outside the node.
	"setUpCountry":          {body: `{"name":"DPAF","addresses":["$homeAddress"]}`},
	"certifyCountry":        {body: `{"certificate":"AAAA"}`, refusal: "invalid"},
	"replaceCountryKeys":    {body: reason},
	"openEpoch":             {body: `{"epoch":$epoch,"reason":"after a restore"}`},
	"resumeFeed":            {body: `{"recipient":"MLI","reason":"after a restore"}`, refusal: "not_found"},
	"setSharingPolicy":      {body: "$policy"},
	"addPartner":            {body: `{"card":$partnerCard,"fingerprint":"$partnerFingerprint","replace":true}`},
	"setPartnerBodyVersion": {body: `{"version":1}`},
	"importPartnerFile":     {body: `{"file":"$partnerFile"}`},
	"disclosePartnerEntry":  {body: `{"groups":["case"],"reason":"asked for by the prosecutor"}`},
	"decideOnPartnerItem":   {body: `{"id":"$newForeign","decision":"refuse","reference":"decision 12"}`},

	// Oversight.
	"searchAudit":     {body: `{"since":"$yesterday","entry":"$entry","reason":"an inspection","names":true}`},
	"listAudit":       {query: "newest=true&names=true"},
	"checkCourtFile":  {body: `{"file":"AAAA"}`},
	"exportAudit":     {body: `{"since":"$yesterday","entry_id":"$entry","recipient":"the inspector","reason":"an inspection"}`},
	"openIncident":    {body: `{"title":"A lost printout","known_at":"$yesterday","text":"left on a desk"}`},
	"addIncidentStep": {target: "incident", body: caseStep},
	"openSubjectRequest": {body: `{"kind":"access","title":"A letter","received_at":"$yesterday",
		"claimant":{"names":[{"full":"$travellerName"}],"contact":"BP 12","proof":"passport seen"}}`},
	"addSubjectRequestStep": {target: "subjectRequest", body: caseStep},
	"searchForSubject":      {target: "subjectRequest", body: `{}`},
	"setWebhook":            {body: "$webhookBody"},
	"removeWebhook":         {target: "newWebhook"},
}
