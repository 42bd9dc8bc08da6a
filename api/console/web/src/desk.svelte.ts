import { tick } from 'svelte'
import { countForeign } from './reader/layout'
import { session } from './session.svelte'
import { traveller } from './traveller.svelte'
import { t } from './words.svelte'

/** Gives the reason that counts when none was typed. */
export const usualReason = () => session.me?.usual_reason || [t('why.reason.default'), session.me?.post].filter(Boolean).join(', ')

/** How the desk goes from one traveller to the next, at a touch or at a scan. */
class Desk {
  /** Whether the traveller's screen is on display. */
  open = false
  /** A reader is typing. */
  reading = $state(false)
  /** The lines of a scan that cannot be searched yet. */
  held = $state.raw<string[] | null>(null)
  /** Why the console itself did not send the search. */
  obstacle = $state<'' | 'empty' | 'garbled'>('')

  /** Searches what the form holds, unless something is missing or wrong. */
  async search() {
    // Whoever is quicker than the tablet means the photo that was just taken.
    await traveller.coming?.catch(() => {})
    this.obstacle = traveller.empty ? 'empty' : ''
    // What is wrong stands below the year, perhaps out of sight.
    if (!traveller.goodBirth) document.getElementById('year')?.focus()
    if (this.obstacle || !traveller.goodBirth || traveller.busy) return
    await traveller.search(usualReason())
  }

  /** Takes a reader's lines and searches them. Lines that cannot be searched stay in the form, which says why. */
  async receiveScan(lines: string[]) {
    this.reading = false
    this.held = this.open ? null : lines
    if (this.held) return
    const zone = lines.join('\n')
    // Some readers send a document twice.
    if (traveller.busy && zone === traveller.zone) return
    traveller.takeScan(zone)
    this.obstacle = countForeign(zone) ? 'garbled' : ''
    if (!this.obstacle) await this.search()
    await tick()
    if (this.obstacle || traveller.problem?.problem.code.startsWith('mrz_')) document.getElementById('zone')?.scrollIntoView()
  }

  /** Goes on to the next traveller. */
  async startNext() {
    traveller.clear()
    this.obstacle = ''
    await tick()
    scrollTo({ top: 0 })
    document.getElementById('form-title')?.focus({ preventScroll: true })
  }

  /** Forgets everything, for the next person who signs in. */
  wipe() {
    this.held = null
    this.obstacle = ''
    traveller.wipe()
  }
}

export const desk = new Desk()
