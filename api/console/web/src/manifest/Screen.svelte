<script lang="ts">
  import { addRootClass } from '../ui/rootclass'
  import Alert from './Alert.svelte'
  import './manifest.css'
  import Result from './Result.svelte'
  import { screening } from './screening.svelte'
  import { hasPage } from './travellers'
  import Upload from './Upload.svelte'
  import { t } from './words'

  // id is the position of the traveller who is open, or empty for the whole manifest.
  let { id }: { id: string } = $props()
  const chosen = $derived(screening.result?.travellers[Number(id) - 1])
  const open = $derived(chosen && hasPage(chosen) ? chosen : undefined)
  $effect(() => addRootClass('shows-manifest'))
</script>

<main id="content" class={['manifest', { desk: open, column: !open }]}>
  {#if open}
    {#key open.position}<Alert traveller={open} />{/key}
  {:else}
    <h1>{t('manifest.title')}</h1>
    {#if screening.result}<Result result={screening.result} />{:else}<Upload />{/if}
  {/if}
</main>
