package demo

import (
	"encoding/json"
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"testing"

	"vigie/api/client"
	"vigie/cluster/clustertest"
)

func TestVisitorStaysListedUntilAnotherPhotoIsTaken(t *testing.T) {
	withdrawn := make(chan string, 3)
	mux := http.NewServeMux()
	mux.HandleFunc("POST /v1/entries", func(w http.ResponseWriter, r *http.Request) {
		var in client.EntryInput
		if err := json.NewDecoder(r.Body).Decode(&in); err != nil {
			t.Error(err)
		}
		photo := string(in.Faces[0].Photo.Image)
		if photo == "refused" {
			w.WriteHeader(http.StatusUnprocessableEntity)
			return
		}
		fmt.Fprintf(w, `{"id":%q}`, photo)
	})
	mux.HandleFunc("GET /v1/entries/{id}", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, `{"status":"active"}`) })
	mux.HandleFunc("POST /v1/entries/{id}/withdraw", func(_ http.ResponseWriter, r *http.Request) { withdrawn <- r.PathValue("id") })
	node := httptest.NewTLSServer(mux)
	defer node.Close()
	ca := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: node.Certificate().Raw})
	home := &country{Cluster: &clustertest.Cluster{}, staff: newStaff(ca, "", func() string { return node.URL })}
	visit := &tour{home: home, cast: &cast{}}

	for _, step := range []struct {
		photo string
		ends  []string
	}{{"first", nil}, {"refused", nil}, {"second", []string{"first"}}} {
		err := visit.listVisitor(t.Context(), []byte(step.photo))
		if (err != nil) != (step.photo == "refused") {
			t.Fatalf("the %s photo: %v", step.photo, err)
		}
		var ended []string
		for len(withdrawn) > 0 {
			ended = append(ended, <-withdrawn)
		}
		if !slices.Equal(ended, step.ends) {
			t.Errorf("the %s photo has ended %q, want %q", step.photo, ended, step.ends)
		}
	}
}
