<script lang="ts">
  import { session } from '../../account/session.svelte'
  import type { Schemas } from '../../lib/api'
  import { t } from '../../office/words'
  import Note from '../../ui/Note.svelte'
  import Check from './Check.svelte'
  import Reencoding from './Reencoding.svelte'

  let { status, changed }: { status: Schemas['ClusterStatus']; changed: () => Promise<void> } = $props()
  const progress = $derived(status.second_encoder?.reencoding)
  const alone = $derived(status.second_encoder ? status.gallery.templates : 0)
  const mayCheck = $derived(session.may('entries.write') && !status.home)
</script>

{#if progress || alone || mayCheck}
  <section class="panel" aria-labelledby="stored">
    <h2 id="stored">{t('stored.title')}</h2>
    {#if alone}<Note>{t('stored.alone', { n: alone })}</Note>{/if}
    {#if progress}<Reencoding {progress} {changed} />{/if}
    {#if mayCheck}<Check />{/if}
  </section>
{/if}
