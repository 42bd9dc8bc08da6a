package config

import (
	"errors"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"strings"
	"time"

	"vigie/cluster/store/seal"
)

// Backup says for which keys the cluster's daily backups are encrypted, where they are sent, and how long they stay.
type Backup struct {
	// To is read by ParseDestination, or is "" if backups stay on the voters.
	To string `yaml:"to"`
	// Secret is the password or private key for SFTP, or the secret key for S3.
	Secret Secret `yaml:"secret"`
	// Keep is how long a backup stays at most. Retention.Traces bounds it too.
	Keep Duration `yaml:"keep"`
	// Recipients are public age keys. Without any, the cluster draws a key of its own.
	Recipients []string `yaml:"recipients"`
}

// packageBackupDir is the folder that the Debian package makes for backups.
const packageBackupDir = "/var/backups/vigie"

// FindBackupDir returns the folder in which this node keeps the backups that it makes.
func (c *Config) FindBackupDir() string {
	if c.Node.BackupDir != "" {
		return c.Node.BackupDir
	}
	if _, err := os.Stat(packageBackupDir); err == nil && c.path == SystemFile {
		return packageBackupDir
	}
	return filepath.Join(c.Node.DataDir, "backups")
}

// RecipientsFile returns the path of the file whose public keys the node adds to Backup.Recipients.
func (c *Config) RecipientsFile() string {
	return filepath.Join(filepath.Dir(c.path), "backup.recipients")
}

// The schemes of destinations. A folder has none.
const (
	SchemeSFTP    = "sftp"
	SchemeS3      = "s3"
	SchemePlainS3 = "s3+http"
)

// Destination is a place that backups are sent to.
type Destination struct {
	// Host may have a port. User is the login for SFTP, or the access key for S3.
	Scheme, Host, User string
	// Path is that of the folder. For S3 it is "/BUCKET" or "/BUCKET/FOLDER".
	Path string
	// HostKey is the fingerprint of the SFTP server's key, as ssh-keygen prints it.
	HostKey string
	// Region is that of the bucket, or "" to ask the server.
	Region string
	// Timeout is how long the destination may make no progress.
	Timeout time.Duration
}

// ParseDestination reads the absolute path of a folder, sftp://USER@HOST/FOLDER#FINGERPRINT or s3://KEY@HOST/BUCKET/FOLDER.
// The error gives the remedy, and never quotes the text, in which somebody may have put a password.
func ParseDestination(text string) (Destination, error) {
	d := Destination{Path: path.Clean(text), Timeout: 5 * time.Minute}
	if path.IsAbs(text) {
		return d, nil
	}
	u, err := url.Parse(text)
	if err != nil || u.Hostname() == "" || u.User.Username() == "" || path.Clean("/"+u.Path) == "/" {
		return d, errors.New(destinationForms)
	}
	if _, hasPassword := u.User.Password(); hasPassword {
		return d, errors.New("leave the password out of the address, which others can read: it belongs in backup.secret")
	}
	d.Scheme, d.Host, d.User, d.Path, d.HostKey = u.Scheme, u.Host, u.User.Username(), path.Clean(u.Path), u.Fragment
	for name, values := range u.Query() {
		switch name {
		case "region":
			d.Region = values[0]
		case "timeout":
			if d.Timeout, err = time.ParseDuration(values[0]); err != nil || d.Timeout < time.Second {
				return d, errors.New("give a timeout of a second or more, as in ?timeout=10m")
			}
		default:
			return d, errors.New("after the question mark, give only region=NAME or timeout=10m")
		}
	}
	switch d.Scheme {
	case SchemeS3, SchemePlainS3:
		return d, nil
	case SchemeSFTP:
		if digest, ok := strings.CutPrefix(d.HostKey, "SHA256:"); !ok || len(digest) != 43 {
			return d, errors.New("end the address with # and the server's fingerprint, SHA256:…, which this prints on the server: " +
				"ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub")
		}
		return d, nil
	}
	return d, errors.New(destinationForms)
}

const destinationForms = "give the absolute path of a folder, sftp://USER@HOST/FOLDER#SHA256:FINGERPRINT or " +
	"s3://ACCESS_KEY@HOST/BUCKET/FOLDER"

func checkBackupDestination(s *Settings) (remedy string) {
	if s.Backup.To == "" {
		return ""
	}
	if _, err := ParseDestination(s.Backup.To); err != nil {
		return err.Error()
	}
	return ""
}

func checkBackupRecipients(s *Settings) (remedy string) {
	for _, key := range s.Backup.Recipients {
		if _, err := seal.ParseRecipient(key); err != nil {
			return "give public keys, which begin with age1: 'vigie backup key' makes one"
		}
	}
	return ""
}
