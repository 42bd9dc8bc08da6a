<!-- The countries with which an entry may be shared. Partners and those that it has already are ticked, and any other is typed. -->
<script lang="ts">
  import { untrack } from 'svelte'
  import Checks from '../../feed/Checks.svelte'
  import { country, Input, session, t } from '../../office/kit'
  import NoPartner from '../NoPartner.svelte'
  import type { Draft } from './draft.svelte'

  let { draft }: { draft: Draft } = $props()
  const partners = session.me?.stamp.partners?.map(({ origin }) => origin).filter((code) => code !== session.me?.country) ?? []
  const offered = $derived.by(() => {
    const shown = draft
    return [...new Set([...untrack(() => [...shown.releasable]), ...partners])]
  })
</script>

{#if offered.length}<Checks legend={t('column.releasable_to')} all={offered} name={country} bind:ticked={draft.releasable} />{/if}
<Input label={t(offered.length ? 'edit.countries' : 'column.releasable_to')} at="/releasable_to" bind:value={draft.moreCountries}
  maxlength={400} hint={t('edit.releasable.hint')} onchange={() => draft.typed.readAhead('countries', draft.moreCountries)} />
<NoPartner codes={draft.input.releasable_to ?? []} />
