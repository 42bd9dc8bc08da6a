<script lang="ts">
  import type { Difference } from '../../person/told'
  import { t } from '../words'
  import Lines from './Lines.svelte'

  let { of }: { of: Difference[] } = $props()
</script>

<dl class="told">
  {#each of as d (d.key)}
    <dt>{d.label}</dt>
    <dd>
      <del><span class="note">{t('diff.before')}</span> <Lines lines={d.before} /></del>
      <ins><span class="note">{t('diff.after')}</span> <Lines lines={d.lines} /></ins>
    </dd>
  {/each}
</dl>
