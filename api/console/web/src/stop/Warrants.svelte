<script lang="ts">
  import type { Schemas } from '../lib/api'
  import { t } from './words'

  // The cases of a listed person who has several warrants. One verdict counts for all of them.
  let { view }: { view: Schemas['StopView'] | undefined } = $props()
  const warrants = $derived(view?.warrants?.filter((warrant) => warrant.same_person) ?? [])
</script>

{#if warrants.length > 1}
  <h3>{t('card.warrants', { n: warrants.length })}</h3>
  <ol>
    {#each warrants as { record_id, case_reference, offence, legal_basis } (record_id)}
      <li><bdi>{[case_reference, offence, legal_basis].filter(Boolean).join(' · ') || t('record.unshared')}</bdi></li>
    {/each}
  </ol>
{/if}
