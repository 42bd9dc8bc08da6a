package api

import (
	"testing"

	"vigie/api/client"
	"vigie/watchlist"
)

func TestPhotosMayBeWrappedOrDataURIs(t *testing.T) {
	t.Parallel()
	for _, image := range []string{"c2Vj\r\nb25k\n", "data:image/jpeg;base64,c2Vjb25k"} {
		r, photo := newRig(t), map[string]any{"image": image}
		path := "/v1/entries/" + r.enrolled() + "/faces"
		added := decode[client.FaceWritten](t, r.want(201, ask{
			method: "POST", path: path, role: admin, body: map[string]any{"photo": photo},
		}))
		kept := r.want(200, ask{method: "GET", path: path + "/" + added.Face.Id + "/photo", role: watchlist.RoleSupervisor})
		if kept.Body.String() != "kept:second" {
			t.Errorf("%q became %q", image, kept.Body)
		}
		r.want(200, ask{method: "POST", path: "/v1/match", role: officer, body: probeInput(map[string]any{"photos": []any{photo}})})
	}
}
