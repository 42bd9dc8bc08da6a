<script lang="ts">
  import type { Schemas } from '../lib/api'
  import { country } from '../lib/words.svelte'
  import { type Key, t } from '../office/words'
  import Note from '../ui/Note.svelte'

  /** Why nothing flows between this country and its partners, and what to do. */
  let { partners }: { partners: Schemas['Partner'][] } = $props()
  const all = $derived(partners.flatMap((p) => (p.obstacles ?? []).map((o) => ({ ...o, partner: p.country }))))

  /** A code of a newer node has no words here, so the node's own are shown. */
  function describe(o: Schemas['PartnerObstacle']) {
    const key = `obstacle.${o.code}` as Key
    return t(key) === key ? `${o.detail}: ${o.remedy}` : t(key)
  }
</script>

{#each all as o (`${o.partner}/${o.code}`)}
  {@const side = o.code.startsWith('keys_') ? 'obstacles.keys' : o.direction === 'receiving' ? 'obstacles.from' : 'obstacles.to'}
  <Note>
    
    <strong>{t(o.code.startsWith('clock_') ? 'obstacles.clock' : side, { name: country(o.partner) })}</strong>
    {describe(o)}
  </Note>
{/each}
