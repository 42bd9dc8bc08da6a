package flat

import "encoding/binary"

func distancesPortable(q, base, out []float32) {
	for j := range out {
		row := base[j*len(q):][:len(q)]
		var a, b, c, d float32
		for i := 0; i+4 <= len(row); i += 4 {
			u, v := (*[4]float32)(q[i:]), (*[4]float32)(row[i:])
			e, f, g, h := u[0]-v[0], u[1]-v[1], u[2]-v[2], u[3]-v[3]
			a, b, c, d = a+e*e, b+f*f, c+g*g, d+h*h
		}
		out[j] = a + b + (c + d)
	}
}

func streamPortable(b []byte) (sum uint64) {
	for ; len(b) >= 32; b = b[32:] {
		sum += binary.LittleEndian.Uint64(b) + binary.LittleEndian.Uint64(b[8:]) +
			binary.LittleEndian.Uint64(b[16:]) + binary.LittleEndian.Uint64(b[24:])
	}
	return sum
}
