<!-- The cases of the listed person. One verdict counts for all of them. -->
<script lang="ts">
  import { colon, type Schemas, Tag, to } from '../shell/kit'
  import { listCaseFacts, listGrounds } from './case'
  import Facts from './Facts.svelte'
  import { nameLeadState } from './names'
  import { isUndecided } from './offers'
  import { queue } from './queue.svelte'
  import { findAction } from './triage'
  import { t } from './words'

  type Props = { record: Schemas['Adjudication']; entry: Schemas['Entry'] | null; warrants: Schemas['StopWarrant'][] }
  let { record, entry, warrants }: Props = $props()

  /** Says what a warrant asks for while it is undecided, and else how it stands. */
  function wordState(id: string): string {
    const full = id === record.id ? record : queue.records?.find((other) => other.id === id)
    const lead = record.stop?.leads.find((other) => other.id === id)
    const action = full && isUndecided(full) && findAction(full)
    if (action) return t('card.action') + colon() + t(`action.${action}`)
    return lead ? nameLeadState(lead, record, full) : ''
  }
</script>

<ul>
  {#each warrants as warrant (warrant.record_id)}
    {const isShown = $derived(warrant.record_id === record.id)}
    {const title = $derived(t('case') + colon() + (warrant.case_reference || t('record.unshared')))}
    {const state = $derived(warrants.length > 1 && wordState(warrant.record_id))}
    <li>
      <div class="tags">
        {#if isShown}<strong>{title}</strong>{:else}<a href={to('second', warrant.record_id)}>{title}</a>{/if}
        {#if state}<Tag>{state}</Tag>{/if}
      </div>
      <Facts of={isShown && entry ? listCaseFacts(entry) : listGrounds(warrant)} />
    </li>
  {/each}
</ul>

<style>
  ul { margin: 0; padding: 0; list-style: none; font-size: .92rem; overflow-wrap: anywhere; }
  li + li { border-top: 1px solid var(--rule); }
  .tags { column-gap: var(--pad); }
  a { display: flex; align-items: center; min-height: 44px; color: var(--main); font-weight: 700; }
</style>
