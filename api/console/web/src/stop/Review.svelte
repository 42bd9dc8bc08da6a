<script lang="ts">
  import { session } from '../account/session.svelte'
  import { nameVerdict } from '../lead/verdict.svelte'
  import type { Schemas } from '../lib/api'
  import { listed } from '../lib/words.svelte'
  import { readEnding } from '../referral/facts'
  import Problem from '../ui/Problem.svelte'
  import { isAbsent } from './names'
  import type { Opened } from './record.svelte'
  import { t } from './words'

  // The few verdicts that are left once an entry has ended, or while a dismissal awaits its review.
  let { one, record }: { one: Opened; record: Schemas['Adjudication'] } = $props()
  const form = $derived(one.verdict)
  const verdicts = $derived(record.instruction?.verdicts ?? [])
  const given = $derived(record.steps.filter((step) => step.verdict === record.status && !step.late).at(-1)?.grounds ?? [])

  async function give(verdict: Schemas['Verdict'], on: Schemas['Ground'][]) {
    if (form.sending) return
    const shown = form // This component may be gone when the verdict is taken.
    shown.choose(verdict)
    shown.grounds = on
    shown.note = ''
    await shown.give((verdict === record.status && isAbsent(record)) || undefined)
    if (verdict === 'possible') shown.taken = null
  }
</script>

{#snippet reopen()}
  <button type="button" aria-disabled={form.sending} onclick={() => give('possible', [])}>{t('verdict.reopen')}</button>
{/snippet}

<div class="review">
  {#if record.attention === 'dismissed'}
    {@const said = isAbsent(record) ? [t('absent.said')] : given.map((g) => t(`ground.${g}`))}
    {@const grounds = listed(said).toLowerCase()}
    <p>{t(record.overruled ? 'attention.overruled.help' : 'attention.dismissed.help', { grounds })}</p>
    {#if verdicts.includes(record.status)}
      <button type="button" aria-disabled={form.sending} onclick={() => give(record.status, given)}>{t('attention.agree')}</button>
    {/if}
    {#if verdicts.includes('possible')}{@render reopen()}{/if}
  {:else}
    {#if verdicts.includes('possible')}
      {#if readEnding(record)}<p>{t('release.again')}</p>{/if}
      {@render reopen()}
    {/if}
    {#if verdicts.includes('not_same_person')}
      <details>
        <summary>{t('release.other', { verdict: nameVerdict('not_same_person', !!record.document) })}</summary>
        <fieldset class="grounds">
          <legend>{t('verdict.grounds')}</legend>
          {#each form.offeredGrounds as g (g)}
            <label class="check"><input type="checkbox" value={g} bind:group={form.grounds} /> {t(`ground.${g}`)}</label>
          {/each}
        </fieldset>
        {#if form.lacking && !form.grounds.length}<p class="wrong" role="alert">{t('verdict.lacking')}</p>{/if}
        <button type="button" aria-disabled={form.sending} onclick={() => give('not_same_person', form.grounds)}>
          {t('verdict.give')}
        </button>
      </details>
    {/if}
  {/if}
  {#if form.last?.kept && !session.me?.stamp.connected}<p class="mark" role="status">{t('verdict.kept')}</p>{/if}
  <Problem of={form.problem} />
</div>
