<script lang="ts">
  import { nameVerdict } from '../lead/verdict.svelte'
  import { advice, t } from '../lib/words.svelte'
  import { type Schemas, toComparison } from '../shell/kit'
  import { nameSubject } from './instruction'
  import { referrals } from './referrals.svelte'
  import { isDismissal, type Standing } from './standing'

  // The traveller's leads beside that of a record. records are those that the screen knows in full.
  let { record, records = referrals.items, linked = false }: { record: Standing; records?: Standing[]; linked?: boolean } = $props()
  // After a merge or a second search, two records say the same of one entry.
  const isCopy = (lead: Schemas['StopLead']) => lead.entry_id === record.entry_id && lead.status === record.status
  const leads = $derived(record.stop?.leads.filter((lead) => lead.id !== record.id && !isCopy(lead)) ?? [])

  function wordState(lead: Schemas['StopLead'], full?: Standing) {
    if (lead.order === 'none' && isDismissal(lead.status)) return nameVerdict(lead.status, !!full?.document)
    const action = lead.order === 'act' && !record.stop?.measure && full?.instruction?.action
    return action ? t(`action.${action}`) : advice(lead.title)
  }
</script>

{#each leads as lead (lead.id)}
  {const full = $derived(records?.find((other) => other.id === lead.id))}
  {const warrant = $derived(record.view?.warrants?.find((other) => other.record_id === lead.id))}
  <svelte:element this={linked ? 'a' : 'span'} class="other-lead" href={linked ? toComparison(lead.id) : undefined}>
    + {warrant?.same_person ? t('stop.warrant') : nameSubject(full ?? lead)} <bdi>{warrant?.case_reference}</bdi> · {wordState(lead, full)}
  </svelte:element>
{/each}

<style>
  .other-lead { display: block; color: inherit; font-size: .85rem; line-height: 1.25; overflow-wrap: anywhere; }
  a { min-height: 44px; padding-block: .3rem; }
</style>
