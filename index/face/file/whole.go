package file

import (
	"context"
	"errors"
	"fmt"
)

// WriteWhole puts plain into the folder as one sealed file of that name, at once or
// not at all: how an index that is read as a whole keeps its content. Only who
// gives the same tag can read it again. On an error, ctx's end among them, the file
// is what it was.
func (d *Dir) WriteWhole(ctx context.Context, name string, tag [32]byte, plain []byte) error {
	return d.writePlain(ctx, name, kindWhole, tag, plain)
}

// writePlain writes a file whose content is all in memory.
func (d *Dir) writePlain(ctx context.Context, name string, kind uint16, tag [32]byte, plain []byte) error {
	f, err := newFrame(d.sealer, kind, uint64(len(plain)))
	if err != nil {
		return err
	}
	f.tag = tag
	_, err = d.write(ctx, f, name, func(w *partWriter) error { return w.bytes(plain) })
	return err
}

// ReadWhole reads on all cores what WriteWhole wrote. It wraps fs.ErrNotExist when
// there is nothing, and gives ErrCorrupt or ErrVersion when it can't be used, as
// under another tag.
func (d *Dir) ReadWhole(name string, tag [32]byte) ([]byte, error) {
	return d.readPlain(name, kindWhole, tag)
}

// readPlain reads what writePlain wrote.
func (d *Dir) readPlain(name string, kind uint16, tag [32]byte) (plain []byte, err error) {
	r, err := d.open(name, kind, tag)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, r.Close()) }()
	plain = make([]byte, r.frame.plain)
	if err := r.readParts(0, func(at uint64, part []byte) { copy(plain[at:], part) }); err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return plain, nil
}

// DropWhole removes a file that WriteWhole wrote; there may be none.
func (d *Dir) DropWhole(name string) error {
	return errors.Join(d.disk.remove(d.path(name)), d.disk.remove(d.path(name+tmpSuffix)))
}
