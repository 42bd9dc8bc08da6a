<!-- The traveller's leads on other persons and on documents, and a warrant that stands otherwise than this one. -->
<script lang="ts">
  import { CornerDownRight } from 'lucide'
  import { nameSubject } from '../referral/instruction'
  import type { Standing } from '../referral/standing'
  import { Icon, type Schemas, Tag, to } from '../shell/kit'
  import { nameLeadState } from './names'
  import { t } from './words'

  let { record, records = [] }: { record: Standing; records?: Standing[] } = $props()
  const isWarrant = (lead: Schemas['StopLead']) => record.view?.warrants?.some((one) => one.record_id === lead.id && one.same_person)
  // After a merge or a second search, two records say the same of one entry.
  const isAlike = (lead: Schemas['StopLead']) => lead.status === record.status &&
    (lead.entry_id === record.entry_id || (isWarrant(lead) && lead.order === record.instruction?.order))
  const leads = $derived(record.stop?.leads.filter((lead) => lead.id !== record.id && !isAlike(lead)) ?? [])
</script>

{#each leads as lead (lead.id)}
  {const full = $derived(records.find((other) => other.id === lead.id))}
  <a href={to('second', lead.id)}>
    <Icon of={CornerDownRight} />
    <span>
      <bdi>{isWarrant(lead) ? t('stop.warrant') : nameSubject(full ?? lead)}</bdi>
      <Tag>{nameLeadState(lead, record, full)}</Tag>
    </span>
  </a>
{/each}

<style>
  a { display: flex; align-items: center; gap: var(--gap); min-height: 44px; color: var(--main); font-size: var(--text-small); }
  a { font-weight: 600; text-decoration: none; overflow-wrap: anywhere; }
</style>
