<!-- One row for each partner, and for each country that was one or that the policy names. -->
<script lang="ts">
  import { Globe } from 'lucide'
  import { age, colon, country, t as common } from '../lib/words.svelte'
  import Displaced from '../list/alerts/Displaced.svelte'
  import { answer, api, Card, Empty, join, Row, type Schemas, startReading, t, to } from '../office/kit'
  import Decisions from './decisions/Decisions.svelte'
  import { judgePartner, listTrouble } from './exchange'
  import { findTerms, type Policy } from './policy'

  let { page, policy }: { page: Schemas['PartnerPage']; policy: Policy } = $props()
  const cluster = startReading(() => answer(api.GET('/v1/cluster')))
  const named = $derived(new Set([...(page.former ?? []), ...[...policy.grants, ...(policy.terms ?? [])].map((one) => one.partner)]))

  function describeFlow({ sending, receiving }: Schemas['Partner']): string {
    const flow = t('partner.flow', { gets: sending?.records ?? 0, gives: receiving?.entries ?? 0 })
    return join(flow, receiving?.verified_at && t('node.age') + colon() + age(receiving.age_ms))
  }
</script>

<Card title={common('nav.partners')}>
  {#if !page.items.length}
    <Empty icon={Globe}><p>{t('partners.none')}</p><a class="button" href={to('partners', 'country')}>{t('country.title')}</a></Empty>
  {/if}
  <ul class="rows">
    {#each page.items as partner (partner.country)}
      {const { tone, state } = $derived(judgePartner(partner, findTerms(partner.country, policy).paused))}
      <Row title={join(country(partner.country), state)} {tone} note={listTrouble(partner)[0] ?? describeFlow(partner)}
        href={to('partners', partner.country)} />
    {/each}
    {#each [...named].filter((code) => !page.items.some((partner) => partner.country === code)) as code (code)}
      {const isFormer = $derived(page.former?.includes(code))}
      <Row title={country(code)} tone={isFormer ? 'warn' : 'plain'} note={t(isFormer ? 'former.lacks' : 'partner.absent')}
        href={to('partners', code)} />
    {/each}
  </ul>
</Card>
<Decisions />
{#if page.items.length}<Displaced counts={cluster.value?.alerts} />{/if}
