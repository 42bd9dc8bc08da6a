// The rare acts of the second line on one stop.
import { ImageOff, Merge, RotateCcw, Scale, Split, Undo2, UserRoundX } from 'lucide'
import { type Schemas, session, to } from '../shell/kit'
import type { MenuItem } from '../ui/menu'
import { findFaceLine } from './comparison'
import { nameAnswer } from './names'
import { hasLeft, isUndecided, listRareChoices, listVerdicts } from './offers'
import { queue } from './queue.svelte'
import type { Opened, RareAct } from './record.svelte'
import { t } from './words'

type Adjudication = Schemas['Adjudication']

/** Lists one record of each search that was joined to a stop. The queue opens a stop at its leading record, which may be of the first. */
export function listLaterSearches(record: Adjudication): Adjudication[] {
  const joined = (queue.records ?? []).filter((a) => a.stop?.id === record.stop?.id && a.instruction?.can_split)
  return joined.filter((a, i) => joined.findIndex((first) => first.query_id === a.query_id) === i)
}

/** Reports whether a traveller was referred, and nothing shows that anybody has seen him. */
function mayBeAbsent(one: Opened, record: Adjudication): boolean {
  const isOnlyReferred = record.steps.length > 0 && record.steps.every((step) => step.verdict !== 'confirmed')
  return isUndecided(record) && isOnlyReferred && !record.view?.custody?.length && !findFaceLine(record, one.evidence)
}

function listCorrections(one: Opened, record: Adjudication, hasAttachment: boolean): MenuItem[] {
  const open = (act: RareAct) => () => one.openAct(act)
  const canSplit = record.instruction?.can_split || listLaterSearches(record).length > 0
  const canJoin = !canSplit && record.stop?.at_post && record.steps.some((step) => step.splits)
  const canDeny = hasLeft(record) && !isUndecided(record) && listVerdicts(record).includes('not_same_person')
  const denial = nameAnswer('not_same_person', record)
  return [
    canDeny && { label: denial, icon: Undo2, cost: t('deny.cost'), run: () => one.chooseVerdict('not_same_person') },
    record.instruction?.verdicts?.includes('possible') &&
      { label: t('verdict.reopen'), icon: RotateCcw, cost: t('reopen.cost'), run: () => one.chooseVerdict('possible') },
    canSplit && { label: t('split.title'), icon: Split, cost: t('split.cost'), run: open('split') },
    canJoin && { label: t('join.title'), icon: Merge, cost: t('join.cost'), run: open('join') },
    hasAttachment && { label: t('wrong.title'), icon: ImageOff, cost: t('wrong.help'), run: open('wrong') },
    mayBeAbsent(one, record) && { label: t('absent.ask'), icon: UserRoundX, cost: t('absent.help'), run: open('absent') },
  ].filter((item) => !!item)
}

export function listMenuItems(one: Opened, record: Adjudication, hasAttachment: boolean): MenuItem[] {
  const corrects = session.may('verdicts.decide') && !one.mustLookAgain
  const courtFile = { label: t('dossier'), icon: Scale, run: () => location.assign(to('log', `dossier/${record.id}`)) }
  return [
    ...listRareChoices(record, (choice) => one.chooseMeasure(choice), one.mustLookAgain),
    ...(corrects ? listCorrections(one, record, hasAttachment) : []),
    ...(session.may('evidence.export') && session.may('audit.read') && !record.document ? [courtFile] : []),
  ]
}
