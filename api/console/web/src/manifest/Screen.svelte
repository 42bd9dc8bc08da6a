<script lang="ts">
  import { addRootClass } from '../ui/rootclass'
  import Alert from './Alert.svelte'
  import './manifest.css'
  import Result from './Result.svelte'
  import { screening } from './screening.svelte'
  import Upload from './Upload.svelte'
  import { t } from './words'

  // id is the position of the traveller who is open, or empty for the whole manifest.
  let { id }: { id: string } = $props()
  const chosen = $derived(screening.passengers[Number(id) - 1])
  const open = $derived(chosen?.address ? chosen : undefined)
  $effect(() => addRootClass('shows-manifest'))
</script>

<main id="content" class={['manifest', open ? 'desk answered' : 'column']}>
  {#if open}
    {#key open.check}<Alert passenger={open} />{/key}
  {:else}
    <h1>{t('manifest.title')}</h1>
    {#if screening.result}<Result result={screening.result} />{:else}<Upload />{/if}
  {/if}
</main>
