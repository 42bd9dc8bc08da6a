<script lang="ts">
  import { advice, Refused, Unreachable, word } from '../../shell/kit'
  import Note from '../../ui/Note.svelte'
  import { fields, ruled, shared } from '../faults'
  import { t } from '../words'

  let { of }: { of: unknown } = $props()
  const { idAt } = shared()
  let box = $state<HTMLElement>()
  // Labels are there once the page is.
  let ready = $state(false)
  $effect(() => {
    ready = true
    for (const { pointer } of fields(of)) unfoldField(pointer)
    if (of) box?.scrollIntoView({ block: 'nearest' })
  })

  function words(e: unknown): string {
    if (e instanceof Unreachable) return t('problem.unreachable')
    if (!(e instanceof Refused)) return String(e)
    const p = e.problem
    if (p.advice?.fr) return advice(p.advice)
    return word('fault', p.code, '') || t('problem.other', { code: p.code, trace: p.trace_id })
  }
  /** Finds the field of a value, the first field of a group, or the field that holds a list. */
  function findField(pointer = '') {
    if (!pointer) return null
    const id = idAt(pointer)
    return document.getElementById(id) ?? document.querySelector<HTMLElement>(`[id^="${CSS.escape(id)}-"]`) ??
      document.getElementById(id.replace(/-\d+$/, ''))
  }
  /** The field's label, where the page shows the field. */
  const labelled = (pointer = '') => document.querySelector(`label[for="${findField(pointer)?.id}"]`)?.textContent
  function unfoldField(pointer = '') {
    findField(pointer)?.closest('details')?.setAttribute('open', '')
  }
  function go(pointer = '') {
    unfoldField(pointer)
    findField(pointer)?.focus()
  }
</script>

{#if of}
  <div bind:this={box}><Note role="alert">
    <p>{words(of)}</p>
    {#if fields(of).length}
      <ul>
        {#each fields(of) as f, i (i)}
          {const label = $derived(ready && labelled(f.pointer))}
          <li>{#if label}<button type="button" class="quiet" onclick={() => go(f.pointer)}>{label}</button>{:else}<code>{f.pointer ?? f.parameter}</code>{/if} {ruled(f)}</li>
        {/each}
      </ul>
    {/if}
  </Note></div>
{/if}
