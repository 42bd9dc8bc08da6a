<!-- The question before an import is undone, and what came of it. -->
<script lang="ts">
  import { confirmCost } from '../office/cost'
  import { Ask, Input, Note, Sending, t } from '../office/kit'
  import type { Kind } from './kinds'

  let { kind, changed }: { kind: Kind; changed: () => unknown } = $props()
  const sending = new Sending()
  let asked = $state<{ batch: string; label: string }>()
  let done = $state('')

  /** Opens the question. Without a batch it asks for one. */
  export function ask(batch = '', label = '') {
    asked = { batch, label: label || batch }
    done = ''
  }

  async function undo(reason: string) {
    const batch = asked!.batch.trim()
    if (!(await confirmCost(kind.name === 'documents' ? { undo_reports: batch } : { undo_import: batch }))) return false
    const got = await sending.run([batch, reason], (key, signal) => kind.undo(batch, reason, key, signal))
    if (!got) return false
    done = t('undo.done', { undone: got.undone, kept: got.kept })
    if (got.relisted) done += ` ${t('relisted.yes', { n: got.relisted })}`
    if (got.not_relisted) done += ` ${t('relisted.no', { n: got.not_relisted })}`
    changed()
    return true
  }
</script>

{#if done}<Note tone="good" role="status">{done}</Note>{/if}
{#if asked}
  <Ask title={t('undo.go')} go={t('undo.go')} {sending} submit={undo} close={() => (asked = undefined)} reason={t('reason')}
    hint={t('reason.hint')}>
    <p>{t('undo.help')}</p>
    {#if asked.label}
      <strong class="id"><bdi>{asked.label}</bdi></strong>
      <details><summary>{t('undo.hand')}</summary><p>{t('undo.batch')} <code class="id">{asked.batch}</code></p></details>
    {:else}<Input label={t('undo.batch')} at="/batch" bind:value={asked.batch} maxlength={64} hint={t('undo.batch.hint')} />{/if}
  </Ask>
{/if}
