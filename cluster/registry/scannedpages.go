package registry

// maxScannedBytes is how much scans read before they let go of the file's pages.
const maxScannedBytes = 2 << 20

// noteScanned keeps scans from leaving the whole file mapped into the process. The pages stay in the system's cache, which gives up
// unmapped ones first when memory is short.
func (v *View) noteScanned(value []byte) {
	if v.tx.Writable() || v.g.scannedBytes.Add(int64(len(value))) < maxScannedBytes {
		return
	}
	v.g.scannedBytes.Store(0)
	unmapPages(v.tx.DB().Info().Data, uintptr(v.tx.Size())) // bbolt never moves the mapping under an open reader.
}
