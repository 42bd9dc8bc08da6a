// Tells how the exchange with a partner stands.
import { t as common, word } from '../lib/words.svelte'
import { type Schemas, t } from '../office/kit'
import type { Tone } from '../ui/tone'

type Partner = Schemas['Partner']

function describeObstacle({ code, direction, detail, remedy }: Schemas['PartnerObstacle']): string {
  // A code of a newer node has no words here, so the node's own are shown.
  const text = word('obstacle', code, `${detail}: ${remedy}`)
  return /^(clock|keys)_/.test(code) ? text : `${t(direction === 'receiving' ? 'obstacles.from' : 'obstacles.to')} ${text}`
}

/** Lists what a person has to look at, the gravest first. */
export function listTrouble({ sending, receiving, obstacles = [] }: Partner): string[] {
  const isBlocked = receiving?.quarantine || receiving?.split_view
  return [
    sending?.another_history ? t('partner.forged') : sending?.ahead && t('partner.ahead'),
    (isBlocked || receiving?.late) && t('partner.list', { state: common(isBlocked ? 'lead.quarantine' : 'lead.late') }),
    ...obstacles.map(describeObstacle),
  ].filter((text) => typeof text === 'string' && text) as string[]
}

/** Counts this country's changes that the partner has not confirmed. It is unknown until the partner has asked this node. */
export const countUnconfirmed = ({ sending }: Partner) =>
  sending?.verified_size === undefined ? undefined : Math.max(0, sending.size - sending.verified_size)

/** Puts the state of the exchange into a word and a colour. */
export function judgePartner(partner: Partner, isPaused: boolean): { tone: Tone; state: string } {
  if (listTrouble(partner).length) return { tone: 'warn', state: t('unit.trouble') }
  if (isPaused) return { tone: 'warn', state: t('terms.paused') }
  const isBehind = countUnconfirmed(partner) || partner.receiving?.behind || partner.sending?.unfinished
  return isBehind ? { tone: 'calm', state: t('partner.moving') } : { tone: 'good', state: t('node.fresh') }
}
