<!-- Says which stops met one traveller: it splits a stop, joins two, or takes this traveller for the one of an earlier handover. -->
<script lang="ts">
  import { Sending } from '../office/send.svelte'
  import { answer, api, moment, type Schemas, to } from '../shell/kit'
  import Actions from '../ui/Actions.svelte'
  import Act from './Act.svelte'
  import { listLaterSearches } from './menu'
  import type { Opened } from './record.svelte'
  import { t } from './words'

  let { one, record, act }: { one: Opened; record: Schemas['Adjudication']; act: 'split' | 'join' | 'free' } = $props()
  const sending = new Sending()
  let ticket = $state('')
  const cancel = () => one.closeActs()

  async function send(change: Partial<Schemas['DecisionInput']>) {
    const shown = one // This component may be gone when the answer comes.
    const body = { ...change, verdict: 'possible' } as const
    const taken = await sending.run(body, (key, signal) => answer(api.POST('/v1/adjudications/{adjudication}/verdicts', {
      params: { path: { adjudication: shown.id }, header: { 'Idempotency-Key': key } }, body, signal,
    })))
    if (!taken) return
    shown.correction.saves++ // The record may show another traveller now.
    await shown.read()
    shown.closeActs()
  }
</script>

{#if act === 'free'}
  <Act title={t('free.title')} label={t('free.go')} isBusy={sending.busy} problem={sending.problem} {cancel}
    save={() => send({ free_again: true })}><p>{t('free.help')}</p></Act>
{:else if act === 'join'}
  <Act title={t('join.title')} label={t('join.go')} isBusy={sending.busy} problem={sending.problem} {cancel}
    save={() => send({ same_as: ticket.trim() })}>
    <label>{t('join.ticket')}<input bind:value={ticket} inputmode="numeric" minlength="6" maxlength="7" required /></label>
  </Act>
{:else if record.instruction?.can_split}
  <Act title={t('split.title')} label={t('split.go')} isBusy={sending.busy} problem={sending.problem} {cancel}
    save={() => send({ split: true })}><p>{t('split.help')}</p></Act>
{:else}
  <Act title={t('split.title')} {cancel}>
    <Actions>
      {#each listLaterSearches(record) as later (later.id)}
        <a class="button" href={to('second', later.id)}>{t('split.open', { time: moment(later.searched_at) })}</a>
      {/each}
    </Actions>
  </Act>
{/if}
