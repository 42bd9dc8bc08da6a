import { answer, api, Refused, type Schemas } from '../lib/api'

const bytes = (text: string) => Uint8Array.from(atob(text.replace(/-/g, '+').replace(/_/g, '/')), (c) => c.charCodeAt(0))
const text = (b: ArrayBuffer) => btoa(String.fromCharCode(...new Uint8Array(b))).replace(/\+/g, '-').replace(/\//g, '_').replace(/=+$/, '')

let known: Promise<Schemas['SignInWays']> | undefined

/** The ways beside a password that this node offers and this browser knows. */
export async function ways(): Promise<Schemas['SignInWays']> {
  try {
    const all = await (known ??= answer(api.GET('/v1/sign-in')))
    return { ...all, passkeys: all.passkeys && 'PublicKeyCredential' in globalThis }
  } catch {
    known = undefined // asked again
    return { passkeys: false }
  }
}

/** Asks the browser; its refusals all look alike: given up, too late, or no passkey here. */
async function ask<T>(what: Promise<Credential | null>): Promise<PublicKeyCredential & { response: T }> {
  try {
    const got = await what
    if (got) return got as PublicKeyCredential & { response: T }
  } catch (e) {
    if (!(e instanceof DOMException)) throw e
    if (e.name === 'InvalidStateError') throw refused('passkey_known', 'Cet appareil a déjà une clé pour ce compte.', 'This device has a passkey of this account already.', 'Este aparelho já tem uma chave desta conta.')
  }
  throw refused('passkey_none', 'Aucune clé d’accès n’a répondu. Réessayez, ou prenez le mot de passe.', 'No passkey has answered. Try again, or use the password.', 'Nenhuma chave de acesso respondeu. Tente de novo, ou use a palavra-passe.')
}

const refused = (code: string, fr: string, en: string, pt: string) =>
  new Refused({ type: `urn:vigie:problem:${code}`, title: en, status: 0, code, trace_id: '', advice: { fr, en, pt } } as Schemas['Problem'], 0)

/** Has the person's authenticator answer a challenge of the node. */
export async function prove(): Promise<Schemas['PasskeyProof']> {
  const c = await answer(api.POST('/v1/passkeys/challenge'))
  const { id, response } = await ask<AuthenticatorAssertionResponse>(navigator.credentials.get({ publicKey: { challenge: bytes(c.challenge), rpId: c.domain, userVerification: 'required' } }))
  return {
    ticket: c.ticket, id, client_data: text(response.clientDataJSON), authenticator_data: text(response.authenticatorData),
    signature: text(response.signature), user: text(response.userHandle!),
  }
}

/** Makes a passkey for whoever is signed in. */
export async function make(password: string, name: string) {
  const o = await answer(api.POST('/v1/me/passkeys/challenge', { body: password ? { password } : {} }))
  // A device that holds a person's passkeys for the home and for a post lets him choose by this label.
  const label = o.post ? `${o.login} (${o.post})` : o.login
  const { id, response } = await ask<AuthenticatorAttestationResponse>(navigator.credentials.create({
    publicKey: {
      challenge: bytes(o.challenge), rp: { id: o.domain, name: 'Vigie' }, user: { id: bytes(o.user), name: label, displayName: label },
      pubKeyCredParams: o.algorithms.map((alg) => ({ type: 'public-key', alg })), excludeCredentials: o.known.map((k) => ({ type: 'public-key', id: bytes(k) })),
      authenticatorSelection: { residentKey: 'required', requireResidentKey: true, userVerification: 'required' }, attestation: 'none',
    },
  }))
  return answer(api.POST('/v1/me/passkeys', {
    body: { ticket: o.ticket, id, name, client_data: text(response.clientDataJSON), attestation: text(response.attestationObject), transports: response.getTransports() },
  }))
}
