<!-- Servers, posts or partners, each with its state and last contact. A small tile has room for the name alone. -->
<script lang="ts">
  import { Check, TriangleAlert } from 'lucide'
  import type { Snippet } from 'svelte'
  import { Icon, join, t } from '../office/kit'
  import type { Unit } from './units'

  type Props = { units: Unit[]; look: 'row' | 'column' | 'large' | 'medium' | 'small'; more?: Snippet<[Unit]> }
  let { units, look, more }: Props = $props()
</script>

{#if units.length}
  <ul class={look}>
    {#each units as unit (unit.name)}
      {const { name, tone, icon, href } = $derived(unit)}
      {const news = $derived(join(unit.state, unit.contact) || (href && t('today.unknown')))}
      <li data-tone={tone}>
        <svelte:element this={href ? 'a' : 'div'} {href} title={join(name, news)}>
          <b><Icon of={icon ?? (tone === 'good' ? Check : TriangleAlert)} /> <bdi>{name}</bdi></b>
          <span class={{ unseen: look === 'small' }}>{news}</span>
        </svelte:element>
        {@render more?.(unit)}
      </li>
    {/each}
  </ul>
{/if}

<style>
  ul { display: grid; gap: .3rem; margin: 0; padding: 0; list-style: none; font-size: var(--text-small); line-height: 1.3; }
  .row { grid-auto-flow: column; grid-auto-columns: 1fr; }
  .column { grid-auto-rows: 1fr; }
  .large { display: flex; flex-wrap: wrap; }
  .medium, .small { grid-template-columns: repeat(auto-fit, minmax(6.5rem, 1fr)); }
  li { position: relative; flex: 1 1 13rem; display: flex; flex-direction: column; min-width: 0; }
  li { border: 1px solid var(--rule); border-radius: var(--radius); }
  li > :first-child { flex: 1; display: grid; align-content: center; min-height: calc(var(--control) - 12px); padding: .15rem .5rem; }
  li > :first-child:not(:last-child) { flex: none; padding: var(--gap) var(--pad); }
  li > :global(a) { border-radius: inherit; text-decoration: none; }
  li:is([data-tone='danger'], [data-tone='warn']) { border-color: var(--tone); }
  li:is([data-tone='danger'], [data-tone='warn']) > :first-child { background: var(--tint); }
  b { color: var(--tone); font-weight: 600; }
  li:not([data-tone='danger'], [data-tone='warn']) bdi, span { color: var(--ink); }
  .small b { overflow: hidden; font-weight: 400; text-overflow: ellipsis; white-space: nowrap; }
</style>
