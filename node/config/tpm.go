package config

import (
	"bytes"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"net"
	"net/netip"
	"os"
	"time"

	"github.com/google/go-tpm/tpm2"
	"github.com/google/go-tpm/tpm2/transport"
)

// MaxTPMSecret is the size in bytes of the largest secret that every TPM seals.
const MaxTPMSecret = 128

const (
	// A sealed secret is two PEM blocks. vigie-run and the package seal know it by the first.
	publicBlock  = "VIGIE TPM PUBLIC"
	privateBlock = "VIGIE TPM PRIVATE"

	emulatorTimeout = time.Minute
	nonceSize       = 16
	sessionKeyBits  = 128
)

var errSecretDamaged = errors.New("the sealed secret is damaged")

// SealToTPM returns the secret in a form that only this TPM opens, and has opened it once as a proof. device is the path of
// a device, or the loopback address of an emulator such as swtpm.
func SealToTPM(device string, secret []byte) (sealed []byte, err error) {
	if len(secret) == 0 || len(secret) > MaxTPMSecret {
		return nil, fmt.Errorf("a TPM seals a secret of 1 to %d bytes", MaxTPMSecret)
	}
	err = useStorageKey(device, func(k *storageKey) error {
		made, err := tpm2.Create{
			ParentHandle: k.authorize(k.handle, tpm2.AESEncryption(sessionKeyBits, tpm2.EncryptIn)),
			InSensitive: tpm2.TPM2BSensitiveCreate{Sensitive: &tpm2.TPMSSensitiveCreate{
				Data: tpm2.NewTPMUSensitiveCreate(&tpm2.TPM2BSensitiveData{Buffer: secret}),
			}},
			InPublic: tpm2.New2B(tpm2.TPMTPublic{
				Type: tpm2.TPMAlgKeyedHash, NameAlg: tpm2.TPMAlgSHA256,
				ObjectAttributes: tpm2.TPMAObject{FixedTPM: true, FixedParent: true, UserWithAuth: true, NoDA: true},
			}),
		}.Execute(k.chip)
		if err != nil {
			return fmt.Errorf("seal the secret: %w", err)
		}
		sealed = append(pem.EncodeToMemory(&pem.Block{Type: publicBlock, Bytes: made.OutPublic.Bytes()}),
			pem.EncodeToMemory(&pem.Block{Type: privateBlock, Bytes: made.OutPrivate.Buffer})...)
		return nil
	})
	if err != nil {
		return nil, err
	}
	if opened, err := OpenFromTPM(device, sealed); err != nil || !bytes.Equal(opened, secret) {
		return nil, errors.Join(errors.New("the TPM does not open what it has just sealed"), err)
	}
	return sealed, nil
}

// OpenFromTPM returns the secret that Seal has sealed with the same TPM.
func OpenFromTPM(device string, sealed []byte) (secret []byte, err error) {
	public, rest := pem.Decode(sealed)
	private, _ := pem.Decode(rest)
	if public == nil || private == nil || public.Type != publicBlock || private.Type != privateBlock {
		return nil, errSecretDamaged
	}
	err = useStorageKey(device, func(k *storageKey) error {
		loaded, err := tpm2.Load{
			ParentHandle: k.handle,
			InPublic:     tpm2.BytesAs2B[tpm2.TPMTPublic](public.Bytes),
			InPrivate:    tpm2.TPM2BPrivate{Buffer: private.Bytes},
		}.Execute(k.chip)
		if errors.Is(err, tpm2.TPMRCIntegrity) {
			return fmt.Errorf("another TPM has sealed the secret, or this one was cleared since, or %w", errSecretDamaged)
		} else if err != nil {
			return fmt.Errorf("load the sealed secret: %w", err)
		}
		defer unload(k.chip, loaded.ObjectHandle)
		item := tpm2.NamedHandle{Handle: loaded.ObjectHandle, Name: loaded.Name}
		opened, err := tpm2.Unseal{ItemHandle: k.authorize(item, tpm2.AESEncryption(sessionKeyBits, tpm2.EncryptOut))}.Execute(k.chip)
		if err != nil {
			return fmt.Errorf("open the sealed secret: %w", err)
		}
		secret = opened.OutData.Buffer
		return nil
	})
	return secret, err
}

// storageKey is the key under which a TPM seals, while it is loaded.
type storageKey struct {
	chip   transport.TPM
	handle tpm2.NamedHandle
	public tpm2.TPMTPublic
}

// useStorageKey has the TPM derive its storage key, and calls use. The TCG's standard template, which has noDA, gives the
// same key until the TPM is cleared.
func useStorageKey(device string, use func(*storageKey) error) error {
	conn, err := connect(device)
	if err != nil {
		return fmt.Errorf("reach the TPM: %w", err)
	}
	defer conn.Close()
	chip := transport.FromReadWriter(conn)
	made, err := tpm2.CreatePrimary{PrimaryHandle: tpm2.TPMRHOwner, InPublic: tpm2.New2B(tpm2.ECCSRKTemplate)}.Execute(chip)
	if errors.Is(err, tpm2.TPMRCBadAuth) || errors.Is(err, tpm2.TPMRCHierarchy) {
		return fmt.Errorf("the TPM has an owner's password, or its storage is switched off in the firmware; Vigie changes neither: %w", err)
	} else if err != nil {
		return fmt.Errorf("derive the TPM's storage key: %w", err)
	}
	defer unload(chip, made.ObjectHandle)
	public, err := made.OutPublic.Contents()
	if err != nil {
		return fmt.Errorf("read the TPM's storage key: %w", err)
	}
	return use(&storageKey{chip, tpm2.NamedHandle{Handle: made.ObjectHandle, Name: made.Name}, *public})
}

// authorize gives an object a session that encrypts the secret on the wires between processor and TPM.
func (k *storageKey) authorize(object tpm2.NamedHandle, encryption tpm2.AuthOption) tpm2.AuthHandle {
	session := tpm2.HMAC(tpm2.TPMAlgSHA256, nonceSize, encryption, tpm2.Salted(k.handle.Handle, k.public))
	return tpm2.AuthHandle{Handle: object.Handle, Name: object.Name, Auth: session}
}

func unload(chip transport.TPM, object tpm2.TPMHandle) {
	_, _ = tpm2.FlushContext{FlushHandle: object}.Execute(chip) // The kernel does it too, when the device is closed.
}

func connect(device string) (io.ReadWriteCloser, error) {
	if at, err := netip.ParseAddrPort(device); err == nil && at.Addr().IsLoopback() {
		conn, err := net.DialTimeout("tcp", device, emulatorTimeout)
		if err != nil {
			return nil, err
		}
		return conn, conn.SetDeadline(time.Now().Add(emulatorTimeout))
	}
	if st, err := os.Stat(device); err != nil {
		return nil, err
	} else if st.Mode()&os.ModeCharDevice == 0 {
		return nil, fmt.Errorf("%s is not a device", device)
	}
	return os.OpenFile(device, os.O_RDWR, 0)
}
