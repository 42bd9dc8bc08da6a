package regiontest

import (
	"cmp"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"regexp"
	"strings"
	"time"

	"vigie/api/client"
)

// fill gives the nodes the things that last for a whole sweep. A path parameter stands for the thing of the same name.
func (r *region) fill() {
	r.appoint(r.post.staff[supervisor])
	r.appoint(r.post.staff[admin])
	wanted := r.takeWarrant()
	chief := r.home.staff[admin]
	receiver := httptest.NewUnstartedServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	receiver.Config.ErrorLog = slog.NewLogLogger(slog.DiscardHandler, slog.LevelError) // A node that stops breaks off its calls.
	receiver.StartTLS()
	r.t.Cleanup(receiver.Close)
	certificate := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: receiver.Certificate().Raw})
	webhook := fmt.Sprintf(`{"url":%q,"certificates":%q}`, receiver.URL, certificate)
	r.things = map[string]string{
		"entry": wanted.id, "probe": describeProbe(wanted), "listedName": wanted.name, "listedBirth": wanted.birth,
		"merged": r.listMergedWarrant(), "foreign": r.listForeignWarrant().id, "hitReport": r.makeHitReport(r.takeWarrant()),
		"country": "MLI", "post": PostName, "account": r.post.staff[supervisor].id, "service": "Douanes",
		"batch": "first", "webhook": "command-room", "password": Password,
		"member": chief.do("GET", "cluster", "").read("node.id"),
		"report": chief.do("POST", "documents", r.describeReport()).read("id"),
		// The only addresses that a node is given are those of the test's own servers.
		"webhookBody": webhook, "homeAddress": r.home.PartnerAddr,
		// The nodes have no domain for passkeys, so nobody has one.
		"passkey":   "0123456789abcdef",
		"yesterday": formatDay(-1),
	}
	r.things["face"] = r.addFace(wanted.id)
	chief.do("PUT", "webhooks/command-room", webhook)
	discreet := r.listWarrant("discreet_check")
	for _, s := range []*site{r.post, r.home} {
		s.stops = map[string]string{
			"adjudication": s.makePrisoner(wanted),
			"waiting":      s.makeWaiting(r.takeWarrant()).record,
			"cleared":      s.makeCleared(r.takeWarrant()),
			"discreet":     s.staff[supervisor].refer(discreet).record,
		}
	}
}

// drawTemplate returns a random face template, which a node takes without a face engine.
func (r *region) drawTemplate() string {
	values := make([]string, 128)
	for i := range values {
		values[i] = fmt.Sprintf("%.4f", r.data.random.NormFloat64()/10)
	}
	model := r.home.key.do("GET", "cluster", "").read("gallery.model")
	return fmt.Sprintf(`{"model":%q,"values":[%s]}`, model, strings.Join(values, ","))
}

// addFace gives a new entry a face, and returns the id of the face.
func (r *region) addFace(entry string) string {
	return r.home.key.send(request{
		method: "POST", path: "/v1/entries/" + entry + "/faces", media: "application/json",
		body: `{"template":` + r.drawTemplate() + `}`, headers: map[string]string{"If-Match": `"1"`},
	}).read("face.id")
}

func (r *region) describeReport() string {
	return fmt.Sprintf(`{"type":"passport","number":%q,"issuer":"SEN","status":"stolen","reported":"2024-01-01","reference":"PV 12",
		"keep_until":%q}`, r.data.drawNumber(listedIdentity), formatDay(360))
}

// draft builds one request of one caller from a sample.
type draft struct {
	*site
	who *caller
	// made holds the things that were made for this request.
	made map[string]string
}

var pathParameter = regexp.MustCompile(`\{(\w+)\}`)

// draftRequest turns a sample into a request of this caller, and makes the new things that the sample names.
func (c *caller) draftRequest(op operation, from sample) request {
	d := &draft{site: c.site, who: c, made: map[string]string{}}
	target := from.target
	r := request{method: op.method, query: d.expand(from.query)}
	r.path = pathParameter.ReplaceAllStringFunc(op.path, func(parameter string) string {
		name := cmp.Or(target, strings.Trim(parameter, "{}"))
		target = ""
		return d.find(name)
	})
	if len(op.media) > 0 {
		r.media, r.body = op.media[0], d.expand(from.body)
	}
	if op.takesIfMatch {
		item := strings.Split(r.path, "/")[2:4]
		revision := c.site.key.try("GET", strings.Join(item, "/"), "").read("revision")
		r.headers = map[string]string{"If-Match": `"` + cmp.Or(revision, "1") + `"`}
	}
	return r
}

// expand replaces each $name in a text. base64(text) is encoded after that.
func (d *draft) expand(text string) string {
	return base64Call.ReplaceAllStringFunc(os.Expand(text, d.find), func(call string) string {
		return base64.StdEncoding.EncodeToString([]byte(base64Call.FindStringSubmatch(call)[1]))
	})
}

var base64Call = regexp.MustCompile(`base64\(([^)]*)\)`)

// find returns the thing of a name. One that does not last is made once for each request.
func (d *draft) find(name string) string {
	if value := cmp.Or(d.made[name], d.stops[name], d.things[name]); value != "" {
		return value
	}
	value := cmp.Or(d.makeListItem(name), d.makeStop(name), d.makeOfficeItem(name), d.readState(name))
	if value == "" {
		d.t.Fatalf("no thing is called %q: add it to things_test.go", name)
	}
	d.made[name] = value
	return value
}

// makeListItem returns a new part of the list, or "" for a name of another kind.
func (d *draft) makeListItem(name string) string {
	chief := d.home.staff[admin]
	switch name {
	case "entryBody":
		_, body := d.draftWarrant("arrest", "MLI")
		return body
	case "newEntry", "otherEntry":
		return d.takeWarrant().id
	case "template":
		return d.drawTemplate()
	case "newWithFace":
		entry := d.takeWarrant().id
		d.made["face"] = d.addFace(entry)
		return entry
	case "newMerged":
		return d.listMergedWarrant()
	case "newForeign":
		return d.listForeignWarrant().id
	case "newWithdrawn":
		return d.makeWithdrawn()
	case "newNameOnly":
		_, body := d.draftWarrant("arrest", "MLI")
		return chief.do("POST", "entries", regexp.MustCompile(`"births":\[.*?\],`).ReplaceAllString(body, "")).read("id")
	case "reportBody":
		return d.describeReport()
	case "newReport":
		return chief.do("POST", "documents", d.describeReport()).read("id")
	case "newEntryImport":
		chief.do("POST", d.expand("imports/$unique/entries"), d.expand(samples["importEntries"].body))
		return d.find("unique")
	case "newReportImport":
		chief.do("POST", d.expand("documents/imports/$unique"), d.expand(samples["importReports"].body))
		return d.find("unique")
	}
	return ""
}

func (d *draft) makeWithdrawn() string {
	r := d.home.key.draftRequest(findOperation(d.t, "withdrawEntry"), samples["withdrawEntry"])
	return d.home.key.send(r).read("id")
}

// makeStop returns a new record at the caller's site, or something that belongs to one. It returns "" for a name of another kind.
func (d *draft) makeStop(name string) string {
	// Whoever may not search is refused before the receipt is read.
	searcher := d.who
	if searcher.role != supervisor && searcher.role != admin {
		searcher = d.staff[officer]
	}
	switch name {
	case "receipt":
		w := d.takeWarrant()
		d.made["leadEntry"] = w.id
		return searcher.search(w)
	case "ownReferral":
		stop := searcher.refer(d.takeWarrant())
		d.made["attachToken"] = stop.attachToken
		return stop.record
	case "newWaiting":
		return d.makeWaiting(d.takeWarrant()).record
	case "newHit":
		return d.makeHit(d.takeWarrant())
	case "newPrisoner":
		return d.makePrisoner(d.takeWarrant())
	case "newHandedOver":
		record := d.makePrisoner(d.takeWarrant())
		d.staff[supervisor].do("POST", "adjudications/"+record+"/follow-ups", `{"measure":"handed_over"}`)
		return record
	case "objectReceipt":
		return searcher.searchObject()
	case "newRuledOut":
		return d.makeRuledOut(d.takeWarrant())
	case "newCleared":
		return d.makeCleared(d.takeWarrant())
	case "newHitReport":
		return d.makeHitReport(d.takeWarrant())
	case "papers":
		return d.describePapers(warrant{name: d.data.drawName(travellerPapers), birth: d.data.drawBirth()})
	case "clearance":
		return d.describeClearance()
	case "travellerName":
		return d.data.drawName(travellerPapers)
	}
	return ""
}

// makeOfficeItem returns a new thing of the administration, or "" for a name of another kind.
func (d *draft) makeOfficeItem(name string) string {
	// What one administrator proposes, another one reviews.
	create := func(id, field string) string {
		op := findOperation(d.t, id)
		a := d.colleague.send(d.colleague.draftRequest(op, samples[id]))
		if a.outcome != succeeded {
			d.t.Fatalf("%s: %s", id, a)
		}
		return a.read(field)
	}
	switch name {
	case "unique":
		return d.makeUnique("item")
	case "spelling":
		return d.data.drawWord(0)
	case "user":
		return d.key.do("POST", "users", d.expand(samples["createUser"].body)).read("user.id")
	case "key":
		return d.key.do("POST", "keys", d.expand(samples["createKey"].body)).read("key.id")
	case "newPost":
		d.home.key.do("POST", "edge-posts", d.expand(samples["inviteEdgePost"].body))
		return d.find("unique")
	case "newWebhook":
		d.colleague.do("PUT", d.expand("webhooks/$unique"), d.expand(samples["setWebhook"].body))
		return d.find("unique")
	case "incident":
		return create("openIncident", "id")
	case "subjectRequest":
		return create("openSubjectRequest", "id")
	case "familyChange":
		return create("proposeFamilyChange", "number")
	case "rulesChange":
		d.refuseWaitingRules()
		return create("proposeSearchRules", "number")
	}
	return ""
}

// refuseWaitingRules makes room for a proposal of search rules, since only one may wait.
func (d *draft) refuseWaitingRules() {
	var rules client.SearchRules
	must(d.t, json.Unmarshal([]byte(d.colleague.do("GET", "search-rules", "").body), &rules))
	for _, change := range rules.History {
		if change.Status == "proposed" {
			d.colleague.do("POST", fmt.Sprintf("search-rules/%d/review", change.Number), samples["reviewSearchRules"].body)
		}
	}
}

// readState returns a value that a node holds at present, or "" for a name of another kind.
func (d *draft) readState(name string) string {
	switch name {
	case "officerLogin":
		return d.staff[officer].name
	case "index":
		return d.key.do("GET", "cluster", "").read("gallery.applied_index")
	case "today":
		return time.Now().UTC().Format(time.DateOnly)
	case "epoch":
		return d.home.key.do("GET", "country", "").read("epoch")
	case "policy":
		return d.home.key.do("GET", "sharing-policy", "").body
	case "familiesRevision":
		return d.home.key.do("GET", "name-families", "").read("revision")
	case "partnerCard":
		return fmt.Sprintf("%q", d.partner.key.do("GET", "country", "").read("card"))
	case "partnerFingerprint":
		return d.partner.key.do("GET", "country", "").read("fingerprint")
	case "partnerFile":
		return base64.StdEncoding.EncodeToString([]byte(d.partner.key.do("GET", "partners/SEN/feed", "").body))
	}
	return ""
}
