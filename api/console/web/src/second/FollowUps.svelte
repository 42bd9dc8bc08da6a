<script lang="ts">
  import type { Schemas } from '../api'
  import Problem from '../parts/Problem.svelte'
  import { session } from '../session.svelte'
  import { moment } from '../words.svelte'
  import { recordMeasure } from './measure'
  import { nameAccount } from './names'
  import type { Opened } from './record.svelte'
  import { t } from './words'

  // What followed a hit. A measure can't be taken back, so it is chosen first and then saved.
  let { one, record }: { one: Opened; record: Schemas['Adjudication'] } = $props()
  const id = $props.id()
  const measures = $derived((record.instruction?.measures ?? []).filter((measure) => measure === 'released' || !one.mustLookAgain))
  const needsCheck = $derived(record.instruction?.needs_owner && one.measure !== 'released')
  let checked = $state(false)
  let sending = $state(false)
  let problem = $state.raw<unknown>(null)

  async function save() {
    const { measure } = one
    if (!measure || sending) return
    problem = needsCheck && !checked ? t('follow.call') : null
    if (problem) return
    sending = true
    try {
      if (measure !== 'released' && !(await one.recheck())) {
        problem = one.problem
        return
      }
      await recordMeasure(one.id, { measure, validity_checked: (needsCheck && checked) || undefined })
      one.measure = ''
      checked = false
      await one.read()
    } catch (e) {
      problem = e
    } finally {
      sending = false
    }
  }
</script>

<section class="follow-ups" aria-labelledby={id}>
  <h3 {id}>{t(record.follow_ups?.length ? 'follow.title' : 'follow.ask')}</h3>
  <div role="status">
    {#each record.follow_ups ?? [] as done, i (i)}
      <p>
        <strong>{t(`measure.${done.measure}`)}</strong>
        <span class="hint">{nameAccount(done.by, done.by_login)}, {moment(done.at)}</span>
        {#if done.kept}<span class="mark">{t('record.kept')}</span>{/if}
        {#if done.owner_agreed}<span class="mark">{t('follow.agreed')}</span>{/if}
      </p>
    {/each}
  </div>
  {#if measures.length && session.may('verdicts.decide')}
    <div class="measures">
      {#each measures as measure (measure)}
        <button type="button" aria-pressed={one.measure === measure} onclick={() => (one.measure = measure)}>
          {t(`measure.${measure}`)}
        </button>
      {/each}
    </div>
    {#if one.measure && measures.includes(one.measure)}
      {#if needsCheck}<label class="check"><input type="checkbox" bind:checked /> {t('follow.checked')}</label>{/if}
      <button type="button" class="main" aria-disabled={sending} onclick={save}>{t(sending ? 'verdict.sending' : 'follow.save')}</button>
    {/if}
    <Problem of={problem} />
  {/if}
</section>

<style>
  .follow-ups { margin: .6rem 0; padding: .5rem .8rem; border: 2px solid var(--main); border-radius: .6rem; }
  h3 { margin: 0; font-size: 1.1rem; color: var(--ink); }
  .measures { display: grid; grid-template-columns: repeat(auto-fit, minmax(8rem, 1fr)); gap: .5rem; margin: .5rem 0; }
  .measures button { padding-inline: .4rem; line-height: 1.2; }
  [aria-pressed='true'] { border: 3px solid var(--main); }
</style>
