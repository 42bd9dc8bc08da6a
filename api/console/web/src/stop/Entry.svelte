<!-- The entry that a hit report is about. -->
<script lang="ts">
  import { CornerDownRight, Info } from 'lucide'
  import DangerTags from '../lead/DangerTags.svelte'
  import { advice, colon, country, Line, type Schemas, session, Tag, wordBirths } from '../shell/kit'
  import { type Fact, listCaseFacts } from './case'
  import Facts from './Facts.svelte'
  import { t } from './words'

  let { entry }: { entry: Schemas['Entry'] } = $props()
  const doubt = $derived(session.me?.stamp.clock_doubt)
  const documents = $derived(entry.documents?.map((d) => [d.number, d.issuer && country(d.issuer)].filter(Boolean).join(', ')))
  const identity: Fact[] = $derived([
    [t('record.aliases'), entry.names.slice(1).map((name) => name.full).join(' · ')],
    [t('zone.birth'), wordBirths(entry.births).join(' ; ')],
    [t('papers.nationality'), entry.nationalities?.map(country).join(', ')],
    [t('zone.number'), documents?.join(' ; ')],
    [t('case'), entry.case_reference || t('record.unshared')],
  ])
</script>

<div class="entry">
  <div class="tags">
    <h3><bdi>{entry.names[0]?.full ?? t(`category.${entry.category}`)}</bdi></h3>
    <DangerTags dangers={[...(entry.warnings ?? []).map((danger) => t(`card.warning.${danger}`)), ...(entry.caveats ?? [])]} />
    {#if entry.specimen}<Tag tone="plain">{t('card.specimen')}</Tag>{/if}
  </div>
  {#if entry.limited}<Line tone="warn">{advice(entry.limited.notice)}</Line>{/if}
  {#if entry.status !== 'active'}<Line icon={Info}>{t('record.inactive')}</Line>
  {:else if doubt && Date.parse(entry.expires_at) <= Date.parse(doubt.machine)}<Line tone="warn">{t('card.doubt')}</Line>
  {:else}<Line icon={CornerDownRight}>{t('card.action')}{colon()}<b>{t(`action.${entry.action}`)}</b></Line>{/if}
  <Facts of={[...identity, ...listCaseFacts(entry)]} />
</div>

<style>
  .entry { padding-top: var(--gap); border-top: 1px solid var(--rule); }
  h3 { margin: 0; color: var(--ink); font-size: var(--text-heading); overflow-wrap: anywhere; }
</style>
