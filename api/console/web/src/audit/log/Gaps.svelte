<!-- What an answer or a file lacks of the audit logs. -->
<script lang="ts">
  import { moment, Note, type Schemas, t, word } from '../../office/kit'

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
