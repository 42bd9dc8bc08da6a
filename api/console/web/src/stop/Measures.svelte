<!-- The next measure of a stop, for the second line and for an officer who is alone. The children stand beside its buttons. -->
<script lang="ts">
  import type { Snippet } from 'svelte'
  import { readEnding, readFacts } from '../referral/facts'
  import type { Standing } from '../referral/standing'
  import { Icon, Line, Problem, session } from '../shell/kit'
  import Actions from '../ui/Actions.svelte'
  import type { Choice, FollowUpForm } from './followup.svelte'
  import Measure from './Measure.svelte'
  import { choiceIcons, isHarmless, listChoices, listNextChoices, mustAsk, nameChoice } from './offers'
  import { findMeasure } from './steps'
  import { t } from './words'

  // isStale leaves only the release, until a change of the entry is read. version changes with the traveller's data.
  type Props = { record: Standing; form: FollowUpForm; isStale?: boolean; version?: number; children?: Snippet }
  let { record, form, isStale = false, version, children }: Props = $props()
  const takesWord = $derived(session.may('verdicts.give') && record.instruction?.takes_word)
  const isOnWord = $derived(takesWord && form.isOnWord)
  const isAllowed = (choice: Choice) => !isStale || isHarmless(choice)
  const onWord = $derived((['arrested', 'refused', 'handed_over', 'released'] as const).filter((one) => one !== findMeasure(record)))
  const next: Choice[] = $derived(isOnWord ? onWord : listNextChoices(record).filter(isAllowed))
  const chosen = $derived([...next, ...listChoices(record).filter(isAllowed)].find((choice) => choice === form.measure))
  const isUnrecorded = $derived(form.isUnrecorded(record) && !isStale)
  const hasMain = $derived(!isOnWord && !isUnrecorded && !mustAsk(record) && next[0] !== 'print')

  // The browser's own print command must not find a page that the record has outdated.
  const printed = $derived(JSON.stringify(
    [record.status, record.instruction?.order, record.view?.custody, readEnding(record), readFacts(record)?.revision, version],
  ))
  $effect(() => {
    void printed
    return () => form.dropPage()
  })

  function recordPrinted() {
    form.measure = 'handed_over'
    form.recipient = form.printedFor ?? ''
    if (!record.instruction?.needs_owner && !record.instruction?.asks_call && session.me?.stamp.connected) void form.save(record)
  }
</script>

{#if chosen}
  {#key chosen}<Measure {record} {form} choice={chosen} />{/key}
{:else}
  {#if isUnrecorded}<div role="status"><Line tone="warn">{t('handover.unrecorded')}</Line></div>{/if}
  {#if next.length || isUnrecorded || children}
    <Actions>
      {#if isUnrecorded}<button type="button" class="main" onclick={recordPrinted}>{t('handover.record')}</button>{/if}
      {#each next as choice, i (choice)}
        <button type="button" class={{ main: hasMain && !i }} onclick={() => form.choose(choice, record)}>
          <Icon of={choiceIcons[choice]} />{nameChoice(choice, record)}
        </button>
      {/each}
      {@render children?.()}
    </Actions>
  {/if}
  {#if takesWord}<label class="check hint"><input type="checkbox" bind:checked={form.isOnWord} /> {t('custody.alone')}</label>{/if}
  {#if !form.doubted}<Problem of={form.problem} />{/if}
{/if}
