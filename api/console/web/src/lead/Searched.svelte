<script lang="ts">
  import { desk } from '../desk/desk.svelte'
  import { traveller } from '../desk/traveller.svelte'
  import type { Schemas } from '../lib/api'
  import { date, t } from '../lib/words.svelte'

  // Says whom the result is about, so that it cannot be taken for somebody else's.
  let { lead, editable = true }: { lead: Schemas['Lead']; editable?: boolean } = $props()
  const join = (parts: (string | undefined)[], by = ' · ') => parts.filter(Boolean).join(by)
  const name = $derived(join([join([lead.mrz?.surname, lead.mrz?.given], ' '), traveller.form.name.trim()]))
  // A typed date is searched in place of the document's.
  const birth = $derived(traveller.form.birth || lead.mrz?.birth?.date)
  const details = $derived(join([birth && date(birth), lead.mrz?.number, traveller.form.number.trim()]))
</script>

<div class="searched">
  {#if traveller.camera.photo}<img src={traveller.camera.photo.url} alt={t('photo.title')} />
  {:else if traveller.camera.portrait}<img src={traveller.camera.portrait.url} alt={t('papers.photo')} />{/if}
  <p id="searched"><strong><bdi>{name || t('lead.nameless')}</bdi></strong> <span>{details}</span></p>
  {#if editable}<button type="button" class="quiet" onclick={() => desk.requestStep('edit')}>{t('lead.edit')}</button>{/if}
</div>
