<script lang="ts">
  import type { Schemas } from '../../api'
  import { session } from '../../session.svelte'
  import Check from './Check.svelte'
  import Reencoding from './Reencoding.svelte'
  import { t } from './words'

  let { status, changed }: { status: Schemas['ClusterStatus']; changed: () => Promise<void> } = $props()
  const progress = $derived(status.second_encoder?.reencoding)
  const mayCheck = $derived(session.may('entries.write') && !status.home)
</script>

{#if progress || mayCheck}
  <section class="panel" aria-labelledby="stored">
    <h2 id="stored">{t('stored.title')}</h2>
    {#if progress}<Reencoding {progress} {changed} />{/if}
    {#if mayCheck}<Check />{/if}
  </section>
{/if}
