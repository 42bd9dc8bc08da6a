package models

import (
	"os"
	"strings"
	"testing"
)

// A network that would compute something else after conversion is refused, and the error names the layer.
// TestConvertedModel in matcher/face/onnx checks what the specimen computes.
func TestConvertRefuses(t *testing.T) {
	graph, err := os.ReadFile("testdata/specimen.xml")
	if err != nil {
		t.Fatal(err)
	}
	weights := make([]byte, 2*141)
	if _, err := ConvertOpenVINO(graph, weights); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ old, new, want string }{
		{`"Sigmoid"`, `"Tanh"`, `layer 14: the type "Tanh" can't be converted`},
		{`"f16"`, `"i8"`, `layer 1 (Const): its weights are "i8"`},
		{`offset="280"`, `offset="282"`, "layer 11 (Const): the file of weights does not hold its 1 values"},
		{`size="24"`, `size="22"`, "layer 1 (Const): the file of weights does not hold its 12 values"},
		{`kernel="32, 32"`, `kernel="2, 2"`, "layer 4 (AvgPool): the pooling must cover the whole picture"},
		{`"explicit"`, `"same_upper"`, "layer 3 (GroupConvolution): the kernel must be"},
		{`from-layer="12" to-layer="13"`, `from-layer="9" to-layer="13"`, "layer 13 (PReLU): the slope must be one constant"},
		{`from-layer="3" to-layer="4"`, `from-layer="7" to-layer="4"`, "layer 4 (AvgPool): no earlier layer feeds input 0"},
		{`<layer id="16" type="Result"/>`, ``, "no input or no output"},
		{`strides="2, 2"`, `strides="two"`, "attribute strides"},
		{`</net>`, ``, "read the graph"},
	} {
		_, err := ConvertOpenVINO([]byte(strings.Replace(string(graph), c.old, c.new, 1)), weights)
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("with %s for %s: %v, want %q", c.new, c.old, err, c.want)
		}
	}
}
