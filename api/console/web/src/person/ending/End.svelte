<script lang="ts">
  import { untrack } from 'svelte'
  import { answer, api, Ask, Input, Option, type Schemas, Sending, t } from '../../office/kit'
  import OtherWarrants from '../OtherWarrants.svelte'
  import Merge from './Merge.svelte'
  import Stops from './Stops.svelte'

  // Ends an entry, or corrects its ending. done gets the entry that was written: after a merge, the one that stays.
  type Props = { entry: Schemas['Entry']; done: (written: Schemas['EntryWritten']) => void; close: () => void; assessment?: string }
  let { entry, done, close, assessment = '' }: Props = $props()
  const kinds = ['executed', 'lifted', 'mistaken', 'expired', 'merged'] as const
  const isCorrection = untrack(() => entry.status === 'withdrawn')
  const offered = kinds.filter((one) => one !== 'merged' || !isCorrection)
  const sending = new Sending()
  let kind = $state<Schemas['EndKind']>()
  let reason = $state(untrack(() => assessment))
  let stops = $state<Stops>()
  let reasonField = $state<HTMLElement>()

  function choose(chosen: Schemas['EndKind']) {
    kind = chosen
    sending.problem = null
    reasonField?.querySelector('input')?.focus()
  }

  async function withdraw() {
    if (!kind || !stops?.isShown()) {
      sending.problem = t(kind ? 'stops.wait' : 'end.lacking')
      return false
    }
    const body = { kind, reason: reason.trim() }
    const written = await sending.run(body, (key, signal) => answer(api.POST('/v1/entries/{entry}/withdraw', {
      params: { path: { entry: entry.id }, header: { 'Idempotency-Key': key } }, body, signal,
    })))
    if (written) done(written)
    return !!written
  }
</script>

{#if kind === 'merged'}
  <Merge {entry} {done} {close} />
{:else}
  <Ask title={isCorrection ? t('correct.go') : t('entry.withdraw.title')}
    go={isCorrection ? t('correct.go') : t('entry.withdraw')} {sending} submit={withdraw} {close}>
    <p><strong><bdi>{entry.names[0]?.full}</bdi> · <bdi>{entry.case_reference}</bdi></strong></p>
    <Stops id={entry.id} bind:this={stops} />
    <OtherWarrants of={entry.other_warrants} />
    <fieldset>
      <legend>{t('end.kind')}</legend>
      {#each offered as one (one)}
        <Option title={t(`end.${one}`)} note={t(`end.${one}.effect`)} chosen={kind === one} choose={() => choose(one)} />
      {/each}
      <p class="hint">{t('end.waiting')}</p>
    </fieldset>
    <div bind:this={reasonField}>
      <Input label={t('entry.withdraw.reason')} at="/reason" bind:value={reason} maxlength={500} hint={t('reason.hint')} />
    </div>
  </Ask>
{/if}
