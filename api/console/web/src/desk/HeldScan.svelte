<script lang="ts">
  import { desk } from './desk.svelte'
  import { readName } from '../reader/lines'
  import { t } from '../lib/words.svelte'
</script>

{#if desk.held}
  <p class="problem held" role="status"><span aria-hidden="true">▲</span> {t('scan.held', { name: readName(desk.held) })}</p>
{/if}
