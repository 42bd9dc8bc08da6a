<script lang="ts">
  import type { HTMLInputAttributes } from 'svelte/elements'
  import { readDate, writeDate } from '../lib/dates'
  import { t } from '../lib/words.svelte'

  // A date that is typed with the day first. The browser's own date field follows the browser's language, not the console's.
  // value is YYYY-MM-DD, followed by THH:MM with withTime. It is empty while the text is no date.
  type Props = { value: string; withTime?: boolean; min?: string; max?: string } & Omit<HTMLInputAttributes, 'value'>
  let { value = $bindable(), withTime = false, min, max, ...rest }: Props = $props()
  let typed = $state('')
  /** Whether the typing has ended, so that an incomplete date is a mistake. */
  let left = $state(false)
  // The typed text stays as it is, until the form sets another date.
  const text = $derived(readDate(typed, withTime) === value ? typed : writeDate(value))
  /** What to do about the text, or '' if it is empty or a date within the range. */
  const remedy = $derived.by(() => {
    if (!value) return text.trim() && t('date.unreadable', { example: withTime ? '31/12/2026 14:30' : '31/12/2026' })
    return min && max && (value < min || value > max) ? t('date.range', { min: writeDate(min), max: writeDate(max) }) : ''
  })
  const wrong = $derived(Boolean(remedy) && left)

  function type(next: string) {
    typed = next
    value = readDate(next, withTime)
    left = false
  }

  function leave() {
    if (value) typed = writeDate(value)
    left = true
  }
</script>

<input type="text" autocomplete="off" placeholder={t('date.pattern') + (withTime ? ' hh:mm' : '')} {...rest}
  {...wrong ? { 'aria-invalid': true, 'aria-describedby': `${rest.id}-date` } : {}} data-unreadable={remedy ? true : undefined}
  bind:value={() => text, type} onblur={leave} onkeydown={(e) => e.key === 'Enter' && leave()}
  {@attach (input) => input.setCustomValidity(remedy)} />
{#if wrong}<p class="wrong" id="{rest.id}-date">{remedy}</p>{/if}
