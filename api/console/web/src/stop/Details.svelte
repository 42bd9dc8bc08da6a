<!-- The tabs of a stop: the warrants, the traveller's papers, and what happened. -->
<script lang="ts">
  import type { Schemas } from '../lib/api'
  import { isDismissal } from '../referral/standing'
  import Tabs from '../ui/Tabs.svelte'
  import type { AttachmentView } from './attachment.svelte'
  import History from './History.svelte'
  import Papers from './Papers.svelte'
  import type { Opened, Tab } from './record.svelte'
  import Warrants from './Warrants.svelte'
  import { t } from './words'

  let { one, record, view }: { one: Opened; record: Schemas['Adjudication']; view: AttachmentView } = $props()
  const warrants = $derived.by(() => {
    const several = record.view?.warrants?.filter((warrant) => warrant.same_person) ?? []
    if (!one.entry) return several
    const own = { record_id: record.id, entry_id: record.entry_id, same_person: true, case_reference: one.entry.case_reference }
    return [own, ...several.filter((warrant) => warrant.entry_id !== record.entry_id)]
  })
  const tabs: { key: Tab; label: string }[] = $derived([
    ...(warrants.length ? [{ key: 'warrants' as const, label: t('record.tab.warrants', { n: warrants.length }) }] : []),
    { key: 'papers', label: t('record.tab.papers') },
    { key: 'history', label: t('record.tab.history') },
  ])
  // Once something was done or undone, that is what a reader looks for first.
  const hasHistory = $derived(record.view?.custody?.length || isDismissal(record.status) || record.steps.some((step) => step.void))
  const shown = $derived(tabs.find(({ key }) => key === one.tab)?.key ?? (hasHistory || !warrants.length ? 'history' : 'warrants'))
</script>

<Tabs {tabs} {shown} label={t('record.tabs')} choose={(tab) => (one.tab = tab)}>
  {#if shown === 'warrants'}<Warrants {record} entry={one.entry} {warrants} />
  {:else if shown === 'papers'}<Papers {one} {record} {view} />
  {:else}<History {one} {record} />{/if}
</Tabs>
