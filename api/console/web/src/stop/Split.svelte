<!-- Takes a wrong "same traveller" back, and a wrong split too. -->
<script lang="ts">
  import { answer, api, type Schemas } from '../lib/api'
  import { moment } from '../lib/words.svelte'
  import { Sending } from '../office/send.svelte'
  import { to } from '../shell/route.svelte'
  import Problem from '../ui/Problem.svelte'
  import { queue } from './queue.svelte'
  import type { Opened } from './record.svelte'
  import { t } from './words'

  let { one, record }: { one: Opened; record: Schemas['Adjudication'] } = $props()
  const sending = new Sending()
  let ticket = $state('')
  // The queue opens a stop at its leading record, which may be of the first search.
  const joined = $derived((queue.records ?? []).filter((a) => a.stop?.id === record.stop?.id && a.instruction?.can_split))
  const laterSearches = $derived(joined.filter((a, i) => joined.findIndex((first) => first.query_id === a.query_id) === i))

  async function send(change: Partial<Schemas['DecisionInput']>) {
    const body = { ...change, verdict: 'possible' } as const
    const taken = await sending.run(body, (key, signal) => answer(api.POST('/v1/adjudications/{adjudication}/verdicts', {
      params: { path: { adjudication: record.id }, header: { 'Idempotency-Key': key } }, body, signal,
    })))
    if (!taken) return
    one.correction.saves++ // The record may show another traveller now.
    await one.read()
  }

  function join(e: SubmitEvent) {
    e.preventDefault()
    void send({ same_as: ticket.trim() })
  }
</script>

{#if record.instruction?.can_split}
  <details open={record.status === 'not_same_person'}>
    <summary>{t('split.title')}</summary>
    <p>{t('split.help')}</p>
    <button type="button" aria-disabled={sending.busy} onclick={() => send({ split: true })}>{t('split.go')}</button>
  </details>
{:else if laterSearches.length}
  <details>
    <summary>{t('split.title')}</summary>
    {#each laterSearches as later (later.id)}
      <p><a class="button" href={to('second', later.id)}>{t('split.open', { time: moment(later.searched_at) })}</a></p>
    {/each}
  </details>
{:else if record.stop?.at_post && record.steps.some((step) => step.splits)}
  <details>
    <summary>{t('join.title')}</summary>
    <form onsubmit={join}>
      <label>{t('join.ticket')}<input bind:value={ticket} inputmode="numeric" minlength="6" maxlength="7" required /></label>
      <button aria-disabled={sending.busy}>{t('join.go')}</button>
    </form>
  </details>
{/if}
<Problem of={sending.problem} />

<style>
  button { margin-block: .5rem; }
</style>
