<script lang="ts">
  import { untrack } from 'svelte'
  import type { HTMLInputAttributes } from 'svelte/elements'
  import DateField from '../../ui/DateField.svelte'
  import { shared } from '../faults'

  type Props = {
    label: string
    /** The JSON pointer of the value in what is sent. */
    at: string
    value: string
    hint?: string
    /** Choices, as value and words. */
    options?: readonly (readonly [string, string])[]
    /** Several lines. */
    rows?: number
  } & Omit<HTMLInputAttributes, 'value'>
  let { label, at, value = $bindable(), hint, options, rows, required, ...rest }: Props = $props()
  const form = shared()
  const id = $derived(form.idAt(at))
  // What was refused counts until it is changed.
  const refused = $derived.by(() => (form.wrongAt(at), untrack(() => value)))
  const wrong = $derived(value === refused ? form.wrongAt(at) : '')
  const about = $derived({
    id, 'aria-required': required, 'aria-invalid': wrong ? ('true' as const) : undefined,
    'aria-describedby': wrong || hint ? `${id}-more` : undefined,
  })
</script>

<div class="field">
  <label for={id} class={{ required }}>{label}</label>
  {#if options}
    <select {...about} bind:value>{#each options as [code, words] (code)}<option value={code}>{words}</option>{/each}</select>
  {:else if rows}
    <textarea {...about} {rows} maxlength={rest.maxlength} bind:value dir="auto"></textarea>
  {:else if rest.type === 'date' || rest.type === 'datetime-local'}
    <DateField {...about} withTime={rest.type === 'datetime-local'} bind:value />
  {:else}
    <input type="text" autocomplete="off" dir="auto" {...rest} {...about} bind:value />
  {/if}
  {#if wrong}<p class="wrong" id="{id}-more">{wrong}</p>{:else if hint}<p class="hint" id="{id}-more">{hint}</p>{/if}
</div>
