<script lang="ts">
  import { t } from '../lib/words.svelte'
  import { listOtherNodes } from './othernodes'

  // Offers the other nodes while this one is away. They open in a new tab, so that what waits in this one is still sent.
  // withRadio adds what to do if no node answers.
  let { withRadio = false }: { withRadio?: boolean } = $props()
  const nodes = listOtherNodes()
</script>

{#if nodes.length}
  <div class="problem other-nodes" role="status">
    {t('away.nodes')}
    <div class="row">{#each nodes as { name, url } (name)}<a class="button" href={url} target="_blank">{name}</a>{/each}</div>
    {#if withRadio}{t('away.radio')}{/if}
  </div>
{:else if withRadio}
  <p class="problem" role="status">{t('form.meanwhile')}</p>
{/if}
