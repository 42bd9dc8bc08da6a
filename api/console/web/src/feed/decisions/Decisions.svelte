<!-- The refusals, and the items and hit reports that wait for a decision. Of one partner, it lists only what waits. -->
<script lang="ts">
  import { join } from '../../lib/join'
  import { answer, api, Card, country, moment, type Schemas, session, Shown, startReading, t, Tag, wordBirths } from '../../office/kit'
  import InFavour from '../../stop/InFavour.svelte'
  import { describeReport, nameReport } from '../../stop/reports'
  import { t as second } from '../../stop/words'
  import Decide from './Decide.svelte'

  let { partner }: { partner?: string } = $props()
  type Item = Schemas['PartnerItem']
  const limit = 10
  const choices = {
    unsent: ['send', 'withhold'], withheld: ['send', 'withhold'], unreviewed: ['review', 'lift'], refused: ['lift'],
    same_person: ['accept', 'refuse'], action: ['accept', 'refuse'], accepted: ['refuse'],
  } as const
  const mayDecide = session.may('cluster.manage')
  let offset = $state(0)
  const waits = ({ state }: Item) => ['unsent', 'unreviewed', 'same_person', 'action'].includes(state)
  const read = (limit: number, offset: number) => answer(api.GET('/v1/partner-decisions', { params: { query: { limit, offset } } }))
  const page = startReading(() => (partner ? readWaiting() : read(limit, offset)))

  /** The node has no filter by partner, but it gives what waits first. */
  async function readWaiting() {
    const found: Item[] = []
    for (let from = 0; ; from += 200) {
      const { items, truncated } = await read(200, from)
      found.push(...items.filter((item) => item.partner === partner && waits(item)))
      const hasMore = found.length > offset + limit
      if (hasMore || !truncated || !items.some(waits)) return { items: found.slice(offset, offset + limit), truncated: hasMore }
    }
  }

  function describeSteps({ steps = [] }: Item): string[] {
    return steps.map(({ at, by, decision, reference }, i) => {
      const lifts = decision === 'accept' && ['refuse', 'review'].includes(steps[i - 1]?.decision ?? '')
      return join(moment(at), by, t(`decide.${lifts ? 'lift' : decision}`), reference)
    })
  }

  function turnPage(by: number): void {
    offset += by * limit
    void page.look()
  }
</script>

<Card title={t(partner ? 'decisions.waiting' : 'decisions.title')}>
  <Shown of={page}>
    {#snippet children({ items, truncated })}
      <ul class="rows">
        {#each items as item (`${item.id}/${item.version}`)}
          {const { report, action } = $derived(item)}
          {const name = $derived((item.names ?? item.documents)?.join(', ') ?? item.id)}
          {const about = $derived(join(country(item.partner), ...wordBirths(item.births), item.names && item.documents?.join(', ')))}
          <li>
            <div><span>
              <strong><bdi>{name}</bdi></strong> <Tag tone={waits(item) ? 'warn' : 'plain'}>{t(`decisions.${item.state}`)}</Tag>
              <span class="note">{join(about, action && t(`action.${action}`), item.offence, item.contact)}</span>
              {#if report}
                <span class="note">{join(nameReport(report), report.post, moment(report.at), describeReport(report))}</span>
                {#if report.cleared_until}<span class="note">{second('reports.cleared', { time: moment(report.cleared_until) })}</span>{/if}
                <InFavour lines={report.in_favour} />
              {/if}
              {#each describeSteps(item) as step, i (i)}<span class="note">{step}</span>{/each}
            </span></div>
            {#each mayDecide ? choices[item.state] : [] as decision (decision)}
              <Decide id={item.id} {name} {decision} version={item.version} done={() => page.look()} />
            {/each}
          </li>
        {/each}
      </ul>
      {#if !items.length}<p class="hint">{t('decisions.none')} {mayDecide ? t('decisions.help') : ''}</p>{/if}
      {#if offset}<button type="button" onclick={() => turnPage(-1)}>{t('table.previous')}</button>{/if}
      {#if truncated}<button type="button" onclick={() => turnPage(1)}>{t('table.next')}</button>{/if}
    {/snippet}
  </Shown>
</Card>
