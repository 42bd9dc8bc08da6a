<!-- Which of the office's lists the file is an edition of. -->
<script lang="ts">
  import Input from '../parts/Input.svelte'
  import { t } from '../words'
  import type { Upload } from './upload.svelte'

  let { upload, sources }: { upload: Upload; sources: string[] } = $props()
  const options = $derived([['', t('edition.none')] as const, ...sources.map((name) => [name, name] as const)])
</script>

<section class="panel answers">
  {#if sources.length}<Input label={t('edition.of')} at="/sources" {options} bind:value={upload.knownSource} />{/if}
  {#if !upload.knownSource}
    <Input label={t('edition.name')} at="/source" bind:value={upload.newSource} hint={t('edition.hint')} maxlength={200} />
  {/if}
</section>
