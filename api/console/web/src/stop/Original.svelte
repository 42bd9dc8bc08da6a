<script lang="ts">
  import ComparisonTable from '../lead/details/ComparisonTable.svelte'
  import { moment, type Schemas } from '../shell/kit'
  import { decodePhoto } from './attachment.svelte'
  import { convertRows, listRows } from './comparison'
  import { t } from './words'

  // What the officer sent, once the second line has corrected it.
  let { attachment: a }: { attachment: Schemas['Attachment'] } = $props()
  const rows = $derived(listRows({ state: a.state, traveller: a.original }, null))
  const showPhoto = (image: string) => (element: HTMLImageElement) => {
    const url = URL.createObjectURL(decodePhoto(image))
    element.src = url
    return () => URL.revokeObjectURL(url)
  }
</script>

{#if a.corrected_at}
  <details class="original">
    <summary>{t('correct.original', { by: a.corrected_by ?? '', time: moment(a.corrected_at) })}</summary>
    {#if rows.length}<ComparisonTable rows={convertRows(rows)} />{:else}<p>{t('correct.nothing')}</p>{/if}
    {#each a.original?.photos ?? [] as photo, i (i)}
      <img alt={t(photo.of_document ? 'papers.photo' : 'photo.title')} {@attach showPhoto(photo.image)} />
    {/each}
  </details>
{/if}

<style>
  details { margin: 0 0 .5rem; }
  img { max-width: 45%; max-height: 10rem; margin: .5rem .5rem 0 0; border-radius: .5rem; }
</style>
