package models

import (
	"encoding/binary"
	"encoding/xml"
	"fmt"
	"math"
	"strconv"
	"strings"

	"github.com/x448/float16"
)

// graph is the XML file. Its layers stand in an order in which they can be computed.
type graph struct {
	Layers []layer `xml:"layers>layer"`
	Edges  []struct {
		From   int `xml:"from-layer,attr"`
		To     int `xml:"to-layer,attr"`
		ToPort int `xml:"to-port,attr"`
	} `xml:"edges>edge"`
}

// layer is one operation with one output.
type layer struct {
	ID   int    `xml:"id,attr"`
	Type string `xml:"type,attr"`
	Data struct {
		ElementType string  `xml:"element_type,attr"`
		Offset      int     `xml:"offset,attr"`
		Size        int     `xml:"size,attr"`
		AutoPad     string  `xml:"auto_pad,attr"`
		Kernel      numbers `xml:"kernel,attr"`
		Strides     numbers `xml:"strides,attr"`
		Dilations   numbers `xml:"dilations,attr"`
		PadsBegin   numbers `xml:"pads_begin,attr"`
		PadsEnd     numbers `xml:"pads_end,attr"`
	} `xml:"data"`
	Shape []int64 `xml:"output>port>dim"`
}

// numbers is an attribute such as "2, 2".
type numbers []int64

// UnmarshalXMLAttr implements xml.UnmarshalerAttr.
func (n *numbers) UnmarshalXMLAttr(a xml.Attr) error {
	for word := range strings.SplitSeq(a.Value, ",") {
		v, err := strconv.ParseInt(strings.TrimSpace(word), 10, 64)
		if err != nil {
			return fmt.Errorf("attribute %s: %w", a.Name.Local, err)
		}
		*n = append(*n, v)
	}
	return nil
}

// readWeights returns the values of a constant as little-endian float32, which holds every FP16 value exactly.
func (l layer) readWeights(weights []byte) ([]byte, error) {
	d, count := l.Data, int64(1)
	for _, n := range l.Shape {
		count *= n
	}
	switch {
	case d.ElementType != "f16":
		return nil, fmt.Errorf("its weights are %q, not f16", d.ElementType)
	case d.Offset < 0 || d.Size <= 0 || d.Offset > len(weights)-d.Size || int64(d.Size) != 2*count:
		return nil, fmt.Errorf("the file of weights does not hold its %d values at byte %d", count, d.Offset)
	}
	out := make([]byte, 0, 2*d.Size)
	for at := d.Offset; at < d.Offset+d.Size; at += 2 {
		v := float16.Frombits(binary.LittleEndian.Uint16(weights[at:])).Float32()
		out = binary.LittleEndian.AppendUint32(out, math.Float32bits(v))
	}
	return out, nil
}
