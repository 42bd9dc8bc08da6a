<!-- What an answer or a file lacks of the audit logs. -->
<script lang="ts">
  import type { Schemas } from '../../lib/api'
  import { moment, word } from '../../lib/words.svelte'
  import { t } from '../../office/words'
  import Note from '../../ui/Note.svelte'

  let { gaps, isFile = false }: { gaps: Schemas['AuditGap'][]; isFile?: boolean } = $props()
</script>

{#if gaps.length}
  <Note role="alert">
    <strong>{isFile ? t('trail.incomplete.file') : t('trail.incomplete')}</strong>
    {#each gaps as gap (gap)}
      <span class="line">
        <strong>{gap.node}</strong> {word('gap', gap.reason)} {gap.since ? t('trail.gap.since', { at: moment(gap.since) }) : ''}
      </span>
    {/each}
  </Note>
{/if}
