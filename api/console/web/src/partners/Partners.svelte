<script lang="ts">
  import { onMount } from 'svelte'
  import { answer, api, type Schemas } from '../lib/api'
  import { age, country, moment, t as common } from '../lib/words.svelte'
  import Displaced from '../lists/alerts/Displaced.svelte'
  import '../office/office.css'
  import Shown from '../office/parts/Shown.svelte'
  import Table from '../office/parts/Table.svelte'
  import { knowPeople } from '../office/people.svelte'
  import { Reading } from '../office/read.svelte'
  import { number, t } from '../office/words'
  import PostsToCall from '../person/ending/PostsToCall.svelte'
  import { kindsVersion } from '../person/stops'
  import Note from '../ui/Note.svelte'
  import Add from './Add.svelte'
  import Country from './Country.svelte'
  import Courier from './Courier.svelte'
  import Decisions from './decisions/Decisions.svelte'
  import Former from './Former.svelte'
  import Manage from './Manage.svelte'
  import Obstacles from './Obstacles.svelte'
  import Policy from './Policy.svelte'
  import Returned from './Returned.svelte'

  const partners = new Reading<Schemas['PartnerPage']>((consistency) => answer(api.GET('/v1/partners', { params: { query: { consistency } } })))
  const cluster = new Reading<Schemas['ClusterStatus']>(() => answer(api.GET('/v1/cluster')))
  // The counts follow the partners, which are read again after each change.
  $effect(() => {
    if (partners.value?.items.length) void cluster.look()
  })
  let adding = $state(false)
  let policy = $state<Policy>()
  let decisions = $state<Decisions>()
  /** The removed partner from which nothing could be taken back. */
  let keepsList = $state('')

  async function refresh(): Promise<void> {
    await Promise.all([partners.look(), decisions?.refresh()])
  }
  onMount(() => {
    void knowPeople()
    void partners.look()
  })

  /** What a person has to look at, in one line; empty when all is well. */
  function trouble(p: Schemas['Partner']): string {
    if (p.sending?.another_history) return t('partner.forged')
    if (p.sending?.ahead) return t('partner.ahead')
    if (p.receiving?.quarantine) return common('lead.quarantine')
    return p.receiving?.late ? common('lead.late') : ''
  }
</script>

<main id="content" class="wide office">
  <header class="top">
    <h1>{t('partners.title')}</h1>
    <button type="button" class="main" onclick={() => (adding = true)}>{t('partner.add')}</button>
  </header>
  <PostsToCall />
  {#if keepsList}<Note role="alert">{t('former.kept', { name: country(keepsList) })}</Note>{/if}
  <Shown of={partners}>
    {#snippet children(l)}
      <Returned partners={l.items} changed={() => partners.look()} />
      <Table label={t('partners.title')} heads={[t('partner.country'), t('partner.sees'), t('partner.asked'), t('partner.gives'), t('node.age'), t('actions')]} rows={l.items} key={(p) => p.country} none={t('partners.none')}>
        {#snippet row(p)}
          <th scope="row">{country(p.country)}<span class="note"><bdi>{p.name}</bdi></span>{#if trouble(p)}<span class="warn">▲ {trouble(p)}</span>{/if}</th>
          <td>
            {p.sending ? t('partner.records', { n: p.sending.records }) : '–'}
            {#if p.sending?.body_version === 1}<span class="note">{t('partner.bodies')}</span>{/if}
            {#if p.sending && (p.sending.body_version ?? 0) < kindsVersion}<span class="note">{t('partner.kinds')}</span>{/if}
          </td>
          <td>{p.sending?.asked_at ? moment(p.sending.asked_at) : '–'}</td>
          <td>{p.receiving ? number(p.receiving.entries) : t('partner.nothing')}</td>
          <td>{p.receiving ? age(p.receiving.age_ms) : '–'}</td>
          <td class="act"><Manage partner={p} changed={refresh} keptList={(code) => (keepsList = code)} /></td>
        {/snippet}
      </Table>
      {#each l.former ?? [] as code (code)}<Former country={code} changed={() => partners.look()} />{/each}
      {#if l.items.length}<Displaced counts={cluster.value?.alerts} />{/if}
      <Decisions bind:this={decisions} />
      <Obstacles partners={l.items} />
      <Policy bind:this={policy} partners={l.items.map((p) => p.country)} changed={refresh} />
      {#if l.items.length}<Courier partners={l.items} done={refresh} />{/if}
    {/snippet}
  </Shown>
  <Country changed={() => partners.look()} />
</main>
{#if adding}<Add done={() => policy?.refresh() ?? refresh()} close={() => (adding = false)} />{/if}
