// Without what is read or said alike, and without vowels: a password that spelt its login by chance would be refused.
const letters = 'bcdfghkmnpqrstvwxz23456789'

/** Draws a one-time password that can be read aloud: four groups of four, 75 bits. */
export function drawPassword(): string {
  const limit = 256 - (256 % letters.length)
  let text = ''
  while (text.length < 16) {
    for (const byte of crypto.getRandomValues(new Uint8Array(32))) if (byte < limit && text.length < 16) text += letters[byte % letters.length]
  }
  return text.match(/.{4}/g)!.join('-')
}
