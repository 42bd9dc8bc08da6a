package wire

import (
	"fmt"
	"time"

	"vigie/api/client"
	"vigie/watchlist"
)

// ClockDoubtOut converts a doubt about a clock. It returns nil if there is none.
func ClockDoubtOut(d watchlist.ClockDoubt) *client.ClockDoubt {
	if d.IsZero() {
		return nil
	}
	return &client.ClockDoubt{
		Machine: TimeAt(d.Machine), Trusted: TimeAt(d.Trusted), Advice: AdviceOut(d.Notice()),
		Remedy: AdviceOut(d.Remedy()),
	}
}

// PrefixMayHaveExpired puts the advice to check with the owner before another advice.
func PrefixMayHaveExpired(a client.Advice) client.Advice {
	return PrefixAdvice(watchlist.MayHaveExpiredAdvice(), a)
}

// PrefixAdvice puts an advice, which may be zero, before another.
func PrefixAdvice(first watchlist.Advice, a client.Advice) client.Advice {
	if first == (watchlist.Advice{}) {
		return a
	}
	return client.Advice{Fr: first.French + " " + a.Fr, En: first.English + " " + a.En, Pt: first.Portuguese + " " + a.Pt}
}

// expiryWords has a sentence and a remedy for each kind of expiry. The name and the date take the place of %s. It is only read.
var expiryWords = map[string]client.Advice{
	"authority": {
		Fr: "L'autorité de certification%s. Sans elle, les nœuds se refusent : « vigie cluster rotate authority ».",
		En: "The certificate authority%s. Without it the nodes refuse each other: 'vigie cluster rotate authority'.",
		Pt: "A autoridade de certificação%s. Sem ela, os nós recusam-se: «vigie cluster rotate authority».",
	},
	"node_certificate": {
		Fr: "Le certificat du nœud%s. Il ne s'est pas renouvelé : vérifiez l'horloge, le disque et le journal.",
		En: "The certificate of node%s. It has not renewed itself: check the clock, the disk and the log.",
		Pt: "O certificado do nó%s. Não se renovou: verifique o relógio, o disco e o registo.",
	},
	"country_certificate": {
		Fr: "Le certificat du pays%s. Sans lui, les partenaires ne reçoivent rien de nouveau : « vigie country request ».",
		En: "The country's certificate%s. Without it partners get nothing new: 'vigie country request'.",
		Pt: "O certificado do país%s. Sem ele, os parceiros não recebem nada de novo: «vigie country request».",
	},
	"partner_certificate": {
		Fr: "Le certificat du partenaire%s. Sans lui, sa liste n'est plus mise à jour : demandez-lui de le renouveler.",
		En: "The certificate of partner%s. Without it their list is not updated: ask them to renew it.",
		Pt: "O certificado do parceiro%s. Sem ele, a sua lista não é atualizada: peça-lhe que o renove.",
	},
	"provider_authority": {
		Fr: "L'autorité du fournisseur d'identité%s. Remplacez sign_in.provider.ca_file et redémarrez le nœud.",
		En: "The identity provider's authority%s. Replace sign_in.provider.ca_file and restart the node.",
		Pt: "A autoridade do fornecedor de identidade%s. Substitua sign_in.provider.ca_file e reinicie o nó.",
	},
	"api_certificate": {
		Fr: "Le certificat HTTPS de ce nœud%s. Remplacez api.certificate_file et api.key_file, puis « systemctl reload vigie ».",
		En: "This node's HTTPS certificate%s. Replace api.certificate_file and api.key_file, then 'systemctl reload vigie'.",
		Pt: "O certificado HTTPS deste nó%s. Substitua api.certificate_file e api.key_file, depois «systemctl reload vigie».",
	},
	"api_key": {
		Fr: "La clé d'API%s. Un administrateur la remplace : « vigie key create », puis « vigie key revoke ».",
		En: "The API key%s. An administrator replaces it: 'vigie key create', then 'vigie key revoke'.",
		Pt: "A chave de API%s. Um administrador substitui-a: «vigie key create», depois «vigie key revoke».",
	},
}

// ExpiryOut words the end of a certificate or key as it stands at now.
func ExpiryOut(e client.Expiry, now time.Time) client.Expiry {
	out := client.Expiry{Kind: e.Kind, Name: e.Name, At: e.At.UTC(), Ended: !now.Before(e.At)}
	words, verb, name := expiryWords[e.Kind], client.Advice{Fr: "expire le", En: "expires on", Pt: "expira em"}, ""
	if out.Ended {
		verb = client.Advice{Fr: "a expiré le", En: "expired on", Pt: "expirou em"}
	}
	if e.Name != "" {
		name = ` "` + e.Name + `"`
	}
	fill := func(sentence, verb string) string {
		return fmt.Sprintf(sentence, name+" "+verb+" "+out.At.Format(time.DateOnly))
	}
	out.Advice = client.Advice{Fr: fill(words.Fr, verb.Fr), En: fill(words.En, verb.En), Pt: fill(words.Pt, verb.Pt)}
	return out
}

// KeyExpiryOut words the end of an API key, in Unix milliseconds, for its holder. It returns nil for 0, and while the end is far off.
func KeyExpiryOut(end int64, now time.Time) *client.Expiry {
	if end == 0 || TimeAt(end).Sub(now) > watchlist.ExpiryNotice {
		return nil
	}
	return new(ExpiryOut(client.Expiry{Kind: "api_key", At: TimeAt(end)}, now))
}
