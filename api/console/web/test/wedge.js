// A keyboard-wedge reader for the tests, and made-up documents for it.
import { seated } from './world.js'

/** The key that gives a character of a zone on each keyboard, as its place and whether Shift is held. */
const keyboards = {
  qwerty: (c) => (c === '<' ? ['Comma', true] : /\d/.test(c) ? [`Digit${c}`, false] : [`Key${c}`, true]),
  azerty: (c) => {
    if (c === '<') return ['IntlBackslash', false]
    return [/\d/.test(c) ? `Digit${c}` : ({ A: 'KeyQ', Q: 'KeyA', Z: 'KeyW', W: 'KeyZ', M: 'Semicolon' }[c] ?? `Key${c}`), true]
  },
}

const swap = (from, to) => (c) => to[from.indexOf(c)] ?? c
/** What a device makes of a reader that is set to the other keyboard, by the reader's keyboard. */
export const garble = {
  qwerty: swap('AQZWM<1234567890', 'QAWZ?.&é"\'(-è_çà'),
  azerty: swap('AQZWM<1234567890', 'QAWZ:\\!@#$%^&*()'),
}

/** The time of the next scan. It lies far from that of any key which the driver presses by itself. */
let clock = Date.now() + 24 * 3600_000

/** Keeps the page's new timers from running until they are released. */
async function holdTimers(page) {
  await page.evaluate(() => {
    const later = (globalThis.realSetTimeout ??= setTimeout.bind(globalThis))
    const due = (globalThis.due = [])
    globalThis.setTimeout = (run, ms) => {
      const id = later(() => (globalThis.due === due ? due.push({ id, run }) : run()), ms)
      return id
    }
    const cancel = (globalThis.realClearTimeout ??= clearTimeout.bind(globalThis))
    globalThis.clearTimeout = (id) => {
      cancel(id)
      for (const timer of due) if (timer.id === id) timer.run = () => {}
    }
  })
}

async function releaseTimers(page) {
  await page.evaluate(() => {
    const { due, realSetTimeout } = globalThis
    Object.assign(globalThis, { due: null, setTimeout: realSetTimeout })
    for (const timer of due) timer.run()
  })
}

/**
 * Types text as a reader does, one key every `pace` milliseconds. The keys carry their own times, and the page's timers wait
 * until the last one is in, so that a busy machine changes nothing. `keyboard: null` sends no places of keys.
 */
export async function scan(page, text, { pace = 8, keyboard = 'qwerty', gives = (c) => c } = {}) {
  const start = clock
  clock += text.length * pace + 5000
  await holdTimers(page)
  const wire = await page.context().newCDPSession(page)
  await Promise.all([...text].flatMap((c, i) => {
    const [code, shift] = keyboard && /[A-Z0-9<]/.test(c) ? keyboards[keyboard](c) : ['', false]
    const key = {
      '\n': { key: 'Enter', code: 'Enter', text: '\r', windowsVirtualKeyCode: 13 },
      '\t': { key: 'Tab', code: 'Tab', windowsVirtualKeyCode: 9 },
    }[c] ?? { key: gives(c), text: gives(c), code, modifiers: shift ? 8 : 0 }
    return ['keyDown', 'keyUp'].map((type) => wire.send('Input.dispatchKeyEvent', { type, timestamp: (start + i * pace) / 1000, ...key }))
  }))
  await wire.detach()
  await releaseTimers(page)
}

/** Inserts pieces of text as an Android reader does, without key events. The piece `Enter` is that key. No time passes between them. */
export async function insert(page, pieces) {
  await holdTimers(page)
  await page.evaluate((now) => Object.defineProperty(UIEvent.prototype, 'timeStamp', { value: now, configurable: true }), (clock += 5000))
  for (const piece of pieces) await (piece === 'Enter' ? page.keyboard.press(piece) : page.keyboard.insertText(piece))
  await page.evaluate(() => delete UIEvent.prototype.timeStamp)
  await releaseTimers(page)
}

/** Leaves text in the field for a document's lines, as a person does who types it. The driver's `fill` would count as a scan. */
export const enterZone = (page, text) => page.locator('#zone').evaluate((field, text) => {
  field.value = text
  field.dispatchEvent(new Event('input', { bubbles: true }))
}, text)

/** Appends the check digit of ICAO Doc 9303. */
const check = (text) => text + ([...text].reduce((sum, c, i) => sum + (parseInt(c, 36) || 0) * [7, 3, 1][i % 3], 0) % 10)

/** Gives the lines of a document of Utopia that is valid until 2039. A width of 44 is a passport, 36 and 30 are cards. */
export function makeZone(name, number, { born = '900101', width = 44 } = {}) {
  const [serial, birth, expiry] = [number.padEnd(9, '<'), born, '391231'].map(check)
  const overall = check(serial + (width === 30 ? '<'.repeat(15) : '') + birth + expiry).at(-1)
  if (width === 30) return [`I<UTO${serial}`.padEnd(30, '<'), `${birth}F${expiry}UTO`.padEnd(29, '<') + overall, name.padEnd(30, '<')]
  return [`${width === 44 ? 'P' : 'I'}<UTO${name}`.padEnd(width, '<'), `${serial}UTO${birth}F${expiry}`.padEnd(width - 1, '<') + overall]
}

const joinLines = (lines) => `${lines.join('\n')}\n`
/** Passports as a reader types them: of two travellers who are on no list, and of a wanted one. */
export const passports = {
  clean: joinLines(makeZone('QUINTRELL<<XAVIER', 'K40718265')),
  other: joinLines(makeZone('VAMZOLI<<PERPETUA', 'T93304471')),
  wanted: joinLines(makeZone('WXOHALT<<ZERBINETTA', 'R55120983', { born: '740812' })),
}

/**
 * Notes in the page what it searches, with the sources of the photos, and merges the next of `changes` into each answer. The driver
 * can neither see nor pass on the files of a form. This must run before the console, which keeps the `fetch` that it finds.
 */
function recordSearches() {
  const { fetch } = globalThis
  globalThis.searches = []
  let compact = null
  globalThis.fetch = async (request, ...more) => {
    if (!request.url?.endsWith('/v1/match')) return fetch(request, ...more)
    const form = await request.clone().formData().catch(() => null)
    const probe = JSON.parse(await (form?.get('probe') ?? request.clone()).text())
    const sources = form ? [...form.keys()].slice(1).map((part) => part.split('_')[0]) : (probe.photos ?? []).map((p) => p.source)
    // The photo itself may follow its cut-out. Both get the same change, and count as one search.
    const type = form?.get('live_photo')?.type
    const repeated = type === 'image/jpeg' && compact?.probe === JSON.stringify(probe) && compact
    if (!repeated) globalThis.searches.push({ ...probe, photos: sources })
    const response = await fetch(request, ...more)
    const change = response.ok && (repeated?.change || globalThis.changes?.shift())
    compact = type === 'image/webp' ? { probe: JSON.stringify(probe), change } : null
    return change ? Response.json({ ...(await response.json()), ...change }) : response
  }
}

/** Seats an officer at a tablet; `searches` gives what it has searched so far. */
export async function openDesk(options) {
  const desk = await seated('awa.diop', { ...options, first: (page) => page.addInitScript(recordSearches) })
  return { ...desk, searches: () => desk.page.evaluate(() => globalThis.searches) }
}
