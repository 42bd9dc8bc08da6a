<script lang="ts">
  import { untrack } from 'svelte'
  import { Reading } from '../office/read.svelte'
  import { Sending } from '../office/send.svelte'
  import { t } from '../office/words'
  import { answer, api, Icon, lang, Problem, Refused, type Schemas, session, word } from '../shell/kit'

  // Asks an administrator whether the date of a clock in doubt is right.
  const clock = new Reading<Schemas['Clock']>(() => answer(api.GET('/v1/clock')))
  const sending = new Sending()
  const spell = (at: string | number) => new Intl.DateTimeFormat(lang(), { dateStyle: 'full' }).format(new Date(at))
  const refusal = $derived(sending.problem instanceof Refused && word('clock.refused', sending.problem.problem.code, ''))

  // Counting reads the whole list, so it is repeated only when the node's clock shows another hour.
  const hour = $derived(session.me?.stamp.clock_doubt?.machine.slice(0, 13))
  $effect(() => {
    if (hour && session.reachable) untrack(() => void clock.look())
  })

  async function confirm(date: string) {
    await sending.run(date, (_, signal) => answer(api.POST('/v1/clock/confirm', { body: { date }, signal })))
    await session.look()
  }
</script>

{#if clock.value?.clock_doubt}
  {const { machine } = $derived(clock.value.clock_doubt)}
  <section class="problem" aria-labelledby="confirm-date">
    <p id="confirm-date"><strong>{t('clock.ask', { date: spell(machine) })}</strong></p>
    <p>{t('clock.ends', { n: clock.value.entries_ending })}</p>
    {#if spell(machine) !== spell(session.now)}<p role="alert"><Icon /> {t('clock.differs', { date: spell(session.now) })}</p>{/if}
    <button type="button" aria-disabled={sending.busy} onclick={() => confirm(machine.slice(0, 10))}>{t('clock.confirm')}</button>
    {#if refusal}<p role="alert"><Icon /> {refusal}</p>{:else}<Problem of={sending.problem} />{/if}
  </section>
{/if}
