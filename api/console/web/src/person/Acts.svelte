<!-- What can be done with the warrant that is open, and the questions that come before. -->
<script lang="ts">
  import { CircleOff, Eraser, Link, Merge as MergeIcon, Pause, PenLine, RotateCcw, Unlink } from 'lucide'
  import { ActionMenu, answer, api, Ask, Cost, type Schemas, Sending, session, t, to } from '../office/kit'
  import Decide from '../feed/decisions/Decide.svelte'
  import End from './ending/End.svelte'
  import Merge from './ending/Merge.svelte'
  import Relist from './ending/Relist.svelte'
  import Stops from './ending/Stops.svelte'
  import { keepWarnings } from './form/Edit.svelte'
  import { writeLink } from './link'
  import { isForeign, mayChange, type Wanted } from './wanted.svelte'

  type Act = 'suspend' | 'end' | 'erase' | 'link' | 'unlink' | 'merge' | 'relist'
  let { wanted, entry }: { wanted: Wanted; entry: Schemas['Entry'] } = $props()
  export const sending = new Sending()
  /** other is the entry to merge with or link to, or the warrant to end in place of the open one. */
  let asked = $state.raw<{ act: Act; other: string }>()
  let stops = $state<Stops>()

  export const ask = (act: Act, other = '') => void (asked = { act, other })
  const close = () => (asked = undefined)

  const items = $derived.by(() => {
    const { status, merged_into: isMerged, other_warrants: isLinked } = entry
    const isWithdrawn = status === 'withdrawn'
    const hasEnded = isWithdrawn || status === 'expired'
    return ([
      [status === 'active', 'suspend', Pause, t('entry.suspend'), t('entry.suspend.help')],
      [!hasEnded, 'merge', MergeIcon, t('merge.go'), t('merge.help')],
      [!isWithdrawn && !isLinked, 'link', Link, t('link.go'), t('link.help')],
      [!isWithdrawn && isLinked, 'unlink', Unlink, t('link.remove'), t('link.remove.help')],
      [!isWithdrawn, 'end', CircleOff, t('entry.withdraw'), t('entry.withdraw.help')],
      [hasEnded, 'relist', RotateCcw, t(isMerged ? 'unmerge.go' : 'relist.go'), t(isMerged ? 'unmerge.help' : 'relist.help')],
      [isWithdrawn && !isMerged, 'end', PenLine, t('correct.go'), undefined],
      [hasEnded && session.may('entries.decide'), 'erase', Eraser, t('entry.erase'), t('entry.erase.help')],
    ] as const).flatMap(([isOffered, act, icon, label, cost]) => (isOffered ? [{ icon, label, cost, run: () => ask(act) }] : []))
  })

  export async function become(status: 'active' | 'suspended', reason: string): Promise<boolean> {
    const { id, revision } = entry
    const written = await sending.run([id, status, reason, revision], (key, signal) => answer(api.PATCH('/v1/entries/{entry}', {
      params: { path: { entry: id }, header: { 'If-Match': `"${revision}"`, 'Idempotency-Key': key } },
      body: { status, ...(reason && { reason }) }, signal,
    })))
    await wanted.look()
    return !!written
  }
  async function suspend(reason: string): Promise<boolean> {
    if (stops?.isShown()) return become('suspended', reason)
    sending.problem = t('stops.wait')
    return false
  }
  async function erase(reason: string): Promise<boolean> {
    const body = { records: [entry.id], reason }
    const result = await sending.run(body, (_, signal) => answer(api.POST('/v1/erasures', { body, signal })))
    if (result?.erased) location.hash = to('entries')
    return !!result
  }
  async function unlink(reason: string): Promise<boolean> {
    const written = await writeLink(sending, entry, null, reason)
    if (written) showWritten(written)
    return !!written
  }
  function showWritten(written: Schemas['EntryWritten']): void {
    keepWarnings(written)
    if (written.id === entry.id) void wanted.look()
    else location.hash = to('entries', written.id)
  }
  const asksReason = $derived({ sending, close, reason: t('reason'), hint: t('reason.hint') })
</script>

<div class="does">
  {#if mayChange(entry)}
    <ActionMenu {items} label={t('acts')} />
  {:else if isForeign(entry) && session.may('cluster.manage')}
    <Decide id={entry.id} name={entry.names[0]?.full ?? entry.id} decision="refuse"
      done={() => (location.hash = to('partners', entry.origin.country))} />
  {/if}
</div>
{#if asked?.act === 'erase'}
  <Ask {...asksReason} title={t('entry.erase.title')} go={t('entry.erase')} submit={erase}>
    <Cost change={{ erase: [entry.id] }} />
    <p>{t('entry.erase.help')}</p>
  </Ask>
{:else if asked?.act === 'suspend'}
  <Ask {...asksReason} title={t('entry.suspend.title')} go={t('entry.suspend')} submit={suspend} reason={t('entry.suspend.reason')}>
    <Stops id={entry.id} bind:this={stops} />
    <p>{t('entry.suspend.help')} {t('end.expired.effect')}</p>
  </Ask>
{:else if asked?.act === 'unlink'}
  <Ask {...asksReason} title={t('link.remove')} go={t('link.remove')} submit={unlink}><p>{t('link.remove.help')}</p></Ask>
{:else if asked?.act === 'end'}
  <End entry={wanted.warrants.find(({ id }) => id === asked?.other) ?? entry} done={showWritten} {close} />
{:else if asked?.act === 'relist'}
  <Relist {entry} done={showWritten} {close} />
{:else if asked}
  <Merge {entry} into={asked.other} asLink={asked.act === 'link'} done={showWritten} {close} />
{/if}
