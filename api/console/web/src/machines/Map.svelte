<script lang="ts">
  import type { Schemas } from '../lib/api'
  import { age } from '../lib/words.svelte'
  import { t } from '../office/words'

  /** Who leads, and how the others hang on: a line that is broken is a link that is. */
  type Member = Schemas['Member']
  let { c, old }: { c: Schemas['ClusterStatus']; old: (m: Member) => boolean } = $props()
  const leader = $derived(c.members.find((m) => m.id === c.leader))
  const others = $derived(c.members.filter((m) => m.id !== c.leader))
  const row = 46
  const y = (i: number) => row * (i + 1.5)
  // One that has not answered since this node began is not known to it.
  const cut = (m: Member) => !m.reachable
  const state = (m: Member) => [
    cut(m) ? `✕ ${t('node.silent')}` : `● ${t('node.answers')}`,
    m.list_age_ms !== undefined && (old(m) ? `▲ ${age(m.list_age_ms)}` : t('node.fresh')),
    m.lag ? t('map.lag', { n: m.lag }) : '',
  ].filter(Boolean).join(' · ')
</script>

<figure class="plot map">
  <svg height={row * (others.length + 1)} role="img" aria-label="{t('map.title')}. {t('plot.below')}">
    {#each others as m, i (m.id)}
      <path class="link" class:bad={cut(m)} d="M22 {row / 2}V{y(i)}H52" />
    {/each}
    <circle class="leads" cx="22" cy={row / 2} r="11" />
    <text x="44" y={row / 2 + 5}><tspan class="name">{leader?.name ?? t('map.none')}</tspan>{#if leader}{' '}{t('node.leader')}{/if}</text>
    {#each others as m, i (m.id)}
      <circle class:bad={cut(m)} cx="58" cy={y(i)} r="8" />
      <text x="76" y={y(i) - 3} class="name">{m.name}</text>
      <text x="76" y={y(i) + 15} class:bad={cut(m)}>{state(m)}</text>
    {/each}
  </svg>
</figure>
