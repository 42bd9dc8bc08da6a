<!-- The centre's servers, the partners and the posts, each with its state. -->
<script lang="ts">
  import { Check, House, TriangleAlert } from 'lucide'
  import { age, Card, Icon, Note, type Schemas, t, to } from '../office/kit'
  import type { Unit } from './units'

  type Props = { status: Schemas['ClusterStatus']; servers: Unit[]; posts: Unit[]; partners: Unit[]; knowsPosts: boolean }
  let { status, servers, posts, partners, knowsPosts }: Props = $props()
  const { home, last_backup: backup, stamp } = $derived(status)
  const isCutOff = $derived(home ? !home.linked : !stamp.connected)
  const backupState = $derived(backup ? t('today.backup.last', { age: age(backup.age_s * 1000) }) : t('today.backup'))
  const homeState = $derived(home?.linked ? t('unit.current') : t('unit.silent.since', { age: age(stamp.age_ms) }))
</script>

{#snippet tiles(units: Unit[], kind: string)}
  {#if units.length}
    <ul class={kind}>
      {#each units as { name, tone, icon, state, href } (name)}
        <li data-tone={tone}>
          <svelte:element this={href ? 'a' : 'div'} {href} title={name}>
            <b><Icon of={icon ?? (tone === 'good' ? Check : TriangleAlert)} /> <bdi>{name}</bdi></b>
            {#if state}<span>{state}</span>
            {:else if href}<span class="unseen">{t(tone === 'good' ? 'unit.heard' : 'today.unknown')}</span>{/if}
          </svelte:element>
        </li>
      {/each}
    </ul>
  {/if}
{/snippet}

<Card title={t('today.country')}>
  {#snippet aside()}
    <a class="hint" href={to('nodes', 'backup')}>{backupState}</a>
  {/snippet}
  {#if isCutOff}<Note>{t('today.cut')}</Note>{:else if home}<p class="hint">{t('today.at_home')}</p>{/if}
  <div class="above">
    <section class="group" aria-label={t('today.centre')}>
      <h3><Icon of={House} /> {t('today.centre')}</h3>
      {@render tiles(home ? [{ name: t('today.link'), tone: home.linked ? 'good' : 'danger', state: homeState }] : servers, 'large')}
    </section>
    <section class="group" aria-label={t('nav.partners')}>
      <h3>{t('nav.partners')}</h3>
      {@render tiles(partners, 'beside')}
      {#if !partners.length}<p class="hint">{t('today.partners.none')}</p>{/if}
    </section>
  </div>
  <section class="group" aria-label={t('posts.title')}>
    <h3>{t('posts.title')}</h3>
    {@render tiles(posts.filter((unit) => unit.state), 'large')}
    {@render tiles(posts.filter((unit) => !unit.state), 'small')}
    {#if !knowsPosts && !home}<p class="hint">{t('today.posts.some')}</p>
    {:else if !posts.length}<p class="hint">{t('today.posts.none')}</p>{/if}
  </section>
</Card>

<style>
  .above { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(19rem, 100%), 1fr)); gap: var(--gap); margin: var(--gap) 0; }
  .group { padding: var(--gap); border: 1px solid var(--rule); border-radius: var(--radius-card); }
  h3 { margin: 0; color: var(--ink); }
  ul { display: grid; gap: .3rem; margin: .3rem 0 0; padding: 0; list-style: none; font-size: var(--text-small); line-height: 1.3; }
  .large { grid-template-columns: repeat(auto-fill, minmax(min(12rem, 100%), 1fr)); }
  .above .large { grid-template-columns: repeat(auto-fit, minmax(6.5rem, 1fr)); }
  .beside { grid-template-columns: repeat(auto-fill, minmax(6.5rem, 1fr)); }
  .small { grid-template-columns: repeat(auto-fill, minmax(6.8rem, 1fr)); }
  li > :global(*) { display: grid; align-content: center; height: 100%; min-height: calc(var(--control) - 10px); padding: .15rem .5rem; }
  li > :global(:is(a, div)) { border: 1px solid var(--rule); border-radius: var(--radius); text-decoration: none; }
  li:is([data-tone='danger'], [data-tone='warn']) > :global(*) { border-color: var(--tone); background: var(--tint); }
  b { overflow: hidden; color: var(--tone); font-weight: 600; text-overflow: ellipsis; white-space: nowrap; }
  li:not([data-tone='danger'], [data-tone='warn']) bdi, span { color: var(--ink); }
  .small b { font-weight: 400; }
  li { position: relative; min-width: 0; }
</style>
