<script lang="ts">
  import { completeYear, isSpreadYear, splitTypedDate } from '../lib/dates'
  import { t } from '../lib/words.svelte'
  import { traveller } from './traveller.svelte'

  // The traveller's date of birth. With required, the year must be given. next is the id of the field that follows a whole date.
  let { hint, required = false, next = '' }: { hint: string; required?: boolean; next?: string } = $props()
  const fields = ['day', 'month', 'year'] as const
  let isTyping = $state(false)
  /** The last key moved the focus on, so a Tab out of habit must not move it again. */
  let hasAdvanced = false
  const isWrong = $derived(!traveller.form.goodBirth && !isTyping)

  /** Spreads what was typed or pasted over the fields from this one on, and moves to the first that is not complete. */
  function advance(e: Event & { currentTarget: HTMLInputElement }, at: number) {
    isTyping = true
    if (!(e instanceof InputEvent) || !e.inputType.startsWith('insert')) return
    const { parts, complete } = splitTypedDate(e.currentTarget.value, at)
    e.currentTarget.value = parts[0]!
    parts.forEach((part, i) => (traveller.form[fields[at + i]!] = part))
    if (!complete) return
    const following = document.getElementById(fields[at + complete] ?? next) as HTMLInputElement | null
    following?.focus()
    if (parts.length === complete) following?.select()
    hasAdvanced = Boolean(following)
    isTyping = at + complete < fields.length
  }
  function noteKey(e: KeyboardEvent) {
    if (hasAdvanced && e.key === 'Tab' && !e.shiftKey) e.preventDefault()
    if (e.key === 'Enter') finish()
    hasAdvanced = false
  }
  function leave(e: FocusEvent) {
    // A field also loses the focus while it is removed, when no state may change.
    if (!(e.relatedTarget as Element | null)?.closest('.birth')) queueMicrotask(finish)
  }
  function finish() {
    isTyping = false
    const { day, month, year } = traveller.form
    if (!year && isSpreadYear(day, month)) Object.assign(traveller.form, { day: '', month: '', year: day + month })
    traveller.form.year = completeYear(traveller.form.year)
  }
</script>

<svelte:window onkeydown={noteKey} onpointerdown={() => (hasAdvanced = false)} />

<fieldset class="birth">
  <legend>{t('person.birth')} <span class="hint">{hint}</span></legend>
  {#each fields as field, at (field)}
    <input id={field} bind:value={traveller.form[field]} oninput={(e) => advance(e, at)} onblur={leave}
      aria-label={t(`person.${field}`)} placeholder={t(`person.${field}`)} inputmode="numeric" autocomplete="off"
      required={required && field === 'year'} aria-invalid={isWrong || undefined} aria-describedby={isWrong ? 'birth-more' : undefined} />
  {/each}
  {#if isWrong}<p class="wrong" id="birth-more">{t('person.badbirth')}</p>{/if}
</fieldset>
