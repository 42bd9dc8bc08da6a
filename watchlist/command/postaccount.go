package command

// PostAccountPut records what a home has decided about an account of one of its edge posts.
type PostAccountPut struct {
	Post     string `cbor:"1,keyasint"`
	Account  string `cbor:"2,keyasint"`
	Decides  bool   `cbor:"3,keyasint,omitempty"`
	Disabled bool   `cbor:"4,keyasint,omitempty"`
}
