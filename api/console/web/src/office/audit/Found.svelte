<!-- What the logs of all nodes say, beginning with what they lack. -->
<script lang="ts">
  import type { Schemas } from '../../lib/api'
  import { moment } from '../../lib/words.svelte'
  import { t } from '../words'
  import Events from './Events.svelte'
  import Gaps from './Gaps.svelte'
  import People from './People.svelte'
  import type { Trail } from './trail.svelte'
  import { t as own } from './words'

  let { trail, found }: { trail: Trail; found: Schemas['AuditTrail'] } = $props()

  function describeScope({ since, until, account, post }: Schemas['AuditSearch']) {
    const from = moment(found.next_until ?? since)
    const period = until ? `${from} → ${moment(until)}` : own('trail.since', { from })
    return [period, account, post].filter(Boolean).join(' · ')
  }
</script>

<Gaps gaps={found.gaps} />
<p class="hint">
  {#if trail.asked}{describeScope(trail.asked)}.{/if}
  {own('trail.nodes', { names: found.nodes.join(', ') || '–' })}
  {own(trail.asked?.entry ? 'trail.shown' : 'trail.discreet')}
</p>
{#if found.next_until}
  <p class="problem">
    {own('trail.older', { at: moment(found.next_until) })}
    <button type="button" aria-disabled={trail.sending.busy} onclick={() => trail.readOlder()}>{t('audit.older')}</button>
  </p>
{/if}
{#if found.people}
  <People people={found.people} />
  <details>
    <summary>{own('trail.rows', { n: found.items.length })}</summary>
    <Events events={found.items} label={own('trail.title')} />
  </details>
{:else}
  <Events events={found.items} label={own('trail.title')} />
{/if}
