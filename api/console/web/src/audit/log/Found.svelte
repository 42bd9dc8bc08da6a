<!-- What the logs of all nodes say, beginning with what they lack. -->
<script lang="ts">
  import { moment, Note, type Schemas, t } from '../../office/kit'
  import Events from './Events.svelte'
  import Gaps from './Gaps.svelte'
  import People from './People.svelte'
  import type { Trail } from './trail.svelte'

  let { trail, found }: { trail: Trail; found: Schemas['AuditTrail'] } = $props()

  function describeScope({ since, until, account, post }: Schemas['AuditSearch']) {
    const from = moment(found.next_until ?? since)
    const period = until ? `${from} – ${moment(until)}` : t('trail.since', { from })
    return [period, account, post].filter(Boolean).join(' · ')
  }
</script>

<Gaps gaps={found.gaps} />
<p class="hint">
  {#if trail.asked}{describeScope(trail.asked)}.{/if}
  {t('trail.nodes', { names: found.nodes.join(', ') || '–' })}
  {t(trail.asked?.entry ? 'trail.shown' : 'trail.discreet')}
</p>
{#if found.next_until}
  <Note>
    {t('trail.older', { at: moment(found.next_until) })}
    <button type="button" aria-disabled={trail.sending.busy} onclick={() => trail.readOlder()}>{t('more')}</button>
  </Note>
{/if}
{#if found.people}
  <People people={found.people} />
  <details>
    <summary>{t('trail.rows', { n: found.items.length })}</summary>
    <Events events={found.items} />
  </details>
{:else}
  <Events events={found.items} />
{/if}
