package account

import (
	"crypto/rand"
	"strings"
	"testing"
)

func TestCommonPasswords(t *testing.T) {
	for _, password := range []string{
		"123456789012", "password1234", "motdepasse123", "Mot de passe 2026", "M0tdep@sse123!", "azertyuiop12", "Sénégal@2026",
		"1q2w3e4r5t6y", "palavra-passe1", "passwordpassword", "iloveyou2026!", "987654321000", "administrateur", "xk7xk7xk7xk7",
		"P@ssw0rd1234", "Bienvenue2026!", "minecraft123", "010203040506", "international1", strings.Repeat("azerty", 170),
	} {
		if CheckNewPassword(password, "", "/p") == nil || !isCommonPassword(password) {
			t.Errorf("%q passes", password)
		}
	}
	for _, password := range []string{
		"a long secret sentence", "another long secret", "correct horse battery", "une longue phrase de poste", "o rio corre devagar",
		"la pirogue du soleil", "النهر يجري ببطء شديد", "h7kq-m2xw-9fza-t4ce", rand.Text(), "a long new password",
	} {
		if err := CheckNewPassword(password, "", "/p"); err != nil {
			t.Errorf("%q: %v", password, err)
		}
	}
}
