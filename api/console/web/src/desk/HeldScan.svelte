<script lang="ts">
  import { t } from '../lib/words.svelte'
  import { readName } from '../reader/lines'
  import Icon from '../ui/Icon.svelte'
  import { desk } from './desk.svelte'
</script>

{#if desk.held}
  <p class="problem held" role="status"><Icon /> {t('scan.held', { name: readName(desk.held) })}</p>
{/if}
