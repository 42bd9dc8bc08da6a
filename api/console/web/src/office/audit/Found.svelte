<!-- What the logs of all nodes say, beginning with what they lack. -->
<script lang="ts">
  import type { Schemas } from '../../api'
  import { moment, word } from '../../words.svelte'
  import { t } from '../words'
  import Events from './Events.svelte'
  import type { Trail } from './trail.svelte'
  import { t as own } from './words'

  let { trail, found }: { trail: Trail; found: Schemas['AuditTrail'] } = $props()
</script>

{#if found.gaps.length}
  <div class="problem" role="alert">
    <strong>▲ {own('trail.incomplete')}</strong>
    {#each found.gaps as gap (gap)}
      <span class="line">
        <strong>{gap.node}</strong> {word('gap', gap.reason)} {gap.since ? own('trail.gap.since', { at: moment(gap.since) }) : ''}
      </span>
    {/each}
  </div>
{/if}
<p class="hint">
  {own('trail.nodes', { names: found.nodes.join(', ') || '–' })}
  {#if !trail.asked?.entry}{own('trail.discreet')}{/if}
</p>
{#if found.next_until}
  <p class="problem">
    {own('trail.older', { at: moment(found.next_until) })}
    <button type="button" aria-disabled={trail.sending.busy} onclick={() => trail.readOlder()}>{t('audit.older')}</button>
  </p>
{/if}
<Events events={found.items} label={own('trail.title')} />
