<script lang="ts">
  import { onMount } from 'svelte'
  import { session } from '../../account/session.svelte'
  import { answer, api, type Schemas } from '../../lib/api'
  import { country, moment, wordBirths } from '../../lib/words.svelte'
  import Shown from '../../office/parts/Shown.svelte'
  import Table from '../../office/parts/Table.svelte'
  import { Reading } from '../../office/read.svelte'
  import { t } from '../../office/words'
  import InFavour from '../../stop/InFavour.svelte'
  import { describeReport, nameReport } from '../../stop/reports'
  import { t as second } from '../../stop/words'
  import Decide from './Decide.svelte'

  // Lists the refusals, and the items and hit reports that wait for a decision.
  type Item = Schemas['PartnerItem']
  const limit = 20
  const choices: Record<Item['state'], Schemas['PartnerDecisionKind'][]> = {
    unsent: ['send', 'withhold'],
    withheld: ['send', 'withhold'],
    unreviewed: ['review', 'accept'],
    refused: ['accept'],
    same_person: ['accept', 'refuse'],
    action: ['accept', 'refuse'],
    accepted: ['refuse'],
  }
  const mayDecide = session.may('cluster.manage')
  let offset = $state(0)
  const page = new Reading(() => answer(api.GET('/v1/partner-decisions', { params: { query: { limit, offset } } })))
  const heads = $derived([t('decisions.item'), t('decisions.state'), ...(mayDecide ? [t('actions')] : [])])
  const join = (...parts: (string | undefined)[]): string => parts.filter(Boolean).join(' · ')

  export const refresh = (): Promise<void> => page.look()
  onMount(refresh)

  function turnPage(by: number): void {
    offset += by * limit
    void refresh()
  }
</script>

<h2>{t('decisions.title')}</h2>
{#if mayDecide}<p class="hint">{t('decisions.help')}</p>{/if}
<Shown of={page}>
  {#snippet children({ items, truncated })}
    <Table label={t('decisions.title')} {heads} rows={items} key={(item) => `${item.id}/${item.version}`} none={t('decisions.none')}>
      {#snippet row(item)}
        {@const name = (item.names ?? item.documents)?.join(', ') ?? item.id}
        {@const { report, action } = item}
        <th scope="row">
          <bdi>{name}</bdi>
          <span class="note">{join(...wordBirths(item.births), item.names && item.documents?.join(', '))}</span>
          <span class="note">{join(country(item.partner), action && t(`action.${action}`), item.offence, item.contact)}</span>
        </th>
        <td>
          {t(`decisions.${item.state}`)}
          {#if report}
            <span class="note">{join(nameReport(report), report.post, moment(report.at))}</span>
            <span class="note">{describeReport(report)}</span>
            {#if report.cleared_until}<span class="note">{second('reports.cleared', { time: moment(report.cleared_until) })}</span>{/if}
            <InFavour lines={report.in_favour} />
          {/if}
          {#each item.steps ?? [] as step, i (i)}
            <span class="note">{join(moment(step.at), step.by, t(`decide.${step.decision}`), step.reference)}</span>
          {/each}
        </td>
        {#if mayDecide}
          <td class="act">
            {#each choices[item.state] as decision (decision)}
              <Decide id={item.id} {name} {decision} version={item.version} done={refresh} />
            {/each}
          </td>
        {/if}
      {/snippet}
    </Table>
    {#if offset}<button type="button" onclick={() => turnPage(-1)}>{t('decisions.previous')}</button>{/if}
    {#if truncated}<button type="button" onclick={() => turnPage(1)}>{t('decisions.next')}</button>{/if}
  {/snippet}
</Shown>
