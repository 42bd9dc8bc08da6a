<script lang="ts">
  import { onMount } from 'svelte'
  import { session } from '../account/session.svelte'
  import { answer, api, type Schemas } from '../lib/api'
  import { age, country, moment, t as common } from '../lib/words.svelte'
  import Notices from '../lists/export/Notices.svelte'
  import '../office/office.css'
  import Lines from '../office/parts/Lines.svelte'
  import Shown from '../office/parts/Shown.svelte'
  import Table from '../office/parts/Table.svelte'
  import { knowPeople, who } from '../office/people.svelte'
  import { isOutOfSight, Reading } from '../office/read.svelte'
  import { number, size, t } from '../office/words'
  import Note from '../ui/Note.svelte'
  import StoredPhotos from './stored/StoredPhotos.svelte'
  import FaceSearch from './FaceSearch.svelte'
  import Home from './Home.svelte'
  import { maxListAge } from './limits'
  import Map from './Map.svelte'
  import Member from './Member.svelte'
  import Posts from './Posts.svelte'
  import PostTrouble from './PostTrouble.svelte'
  import Recovery from './Recovery.svelte'
  import type { Removal } from './removal'
  import Removed from './Removed.svelte'
  import Safety from './Safety.svelte'
  import Stolen from './Stolen.svelte'
  import Thefts from './Thefts.svelte'
  import Token from './Token.svelte'

  type Status = Schemas['ClusterStatus']
  const cluster = new Reading<Status>(() => answer(api.GET('/v1/cluster')))
  const every = 5_000
  onMount(() => {
    void knowPeople()
    void cluster.look()
    const timer = setInterval(() => isOutOfSight() || cluster.busy || void cluster.look(), every)
    return () => clearInterval(timer)
  })

  let removals = $state<Removal[]>([])
  const old = (m: Schemas['Member']) => (m.list_age_ms ?? 0) > maxListAge
  const role = (c: Status, m: Schemas['Member']) => t(m.id === c.leader ? 'node.leader' : m.voting ? 'node.voter' : m.role === 'voter' ? 'node.joining' : 'node.nonvoter')
  const disk = (m: Schemas['Member']) => (m.disk ? t(`disk.${m.disk}`) : '–')
  const facts = (c: Status): [string, string][] => [
    [t('cluster.list'), t('cluster.entries', { n: c.stamp.entries })],
    [t('cluster.templates'), number(c.gallery.templates + (c.second_encoder?.gallery.templates ?? 0))],
    ...(c.disk ? [[t('cluster.disk'), t('cluster.free', { free: size(c.disk.free_bytes), all: size(c.disk.size_bytes) })] as [string, string]] : []),
    [t('cluster.text'), t(`text.${c.text.state}`)],
    [t('cluster.version'), c.version],
  ]
  const mark = (p: Schemas['PartnerList']) => (p.quarantine ? common('lead.quarantine') : p.late ? common('lead.late') : '')
</script>

<main id="content" class="wide office">
  <h1>{t('cluster.title')}</h1>
  <Shown of={cluster}>
    {#snippet children(c)}
      <Thefts thefts={c.thefts} changed={() => cluster.look()} />
      <Recovery tasks={c.recovery_tasks} changed={() => cluster.look()} />
      <PostTrouble posts={c.edge_posts?.troubled} />
      <Notices notices={c.exports} />
      {#if c.quorum && !c.home}
        <p class={c.quorum.answering > c.quorum.needed ? 'fine' : 'problem'}><span aria-hidden="true">{c.quorum.answering > c.quorum.needed ? '✓' : '▲'}</span>
          {t(c.quorum.answering < c.quorum.needed ? 'quorum.lost' : c.quorum.answering === c.quorum.needed ? 'quorum.edge' : 'quorum.good', { answering: c.quorum.answering, voters: c.quorum.voters })}</p>
      {/if}
      {#if c.divergence}<Note>{t('cluster.diverged')}</Note>{/if}
      {#if c.clock}<Note>{t('cluster.clock')}</Note>{/if}
      {#if c.home}<Home home={c.home} />{/if}
      <Map {c} {old} />
      <Table label={t('cluster.title')} heads={[t('node.name'), t('node.role'), t('node.link'), t('node.lag'), t('node.age'), t('node.disk'), t('actions')]} rows={c.members} key={(m) => m.id} none={t('cluster.none')}>
        {#snippet row(m)}
          <th scope="row">{m.name}<span class="note">{m.id === c.node.id ? t('node.this') : m.api_addr}</span></th>
          <td>{role(c, m)}{#if m.fetched_percent}<span class="note">{t('node.fetching', { n: m.fetched_percent })}</span>{/if}</td>
          <td class:bad={m.reachable === false}>{m.reachable === false ? `✕ ${t('node.silent')}` : m.reachable || m.id === c.node.id ? `● ${t('node.answers')}` : '–'}</td>
          <td>{m.lag === undefined ? '–' : number(m.lag)}</td>
          <td class:warn={old(m)}>{m.list_age_ms === undefined ? '–' : old(m) ? `▲ ${age(m.list_age_ms)}` : t('node.fresh')}</td>
          <td class:bad={m.disk && m.disk !== 'healthy'}>{disk(m)}{#if m.provisional}<span class="note">{t('node.provisional', { n: m.provisional })}</span>{/if}</td>
          <td class="act">
            {#if session.may('cluster.manage')}
              <Member {m} leads={m.id === c.leader} changed={() => cluster.look()} removed={(removal) => removals.push(removal)} />
              {#if m.id !== c.node.id}<Stolen name={m.name} machine={m.id} kind="node" changed={() => cluster.look()} />{/if}
            {/if}
          </td>
        {/snippet}
      </Table>
      {#each removals as removal (removal)}<Removed {removal} />{/each}
      {#if session.may('cluster.manage')}<Token />{/if}

      <div class="halves">
        <section class="panel" aria-labelledby="faces">
          <h2 id="faces">{t('faces.title')}</h2>
          <FaceSearch state={c.face_search} by={c.face_search?.by ? who(c.face_search.by) : ''} changed={() => cluster.look()} />
        </section>
        <section class="panel" aria-labelledby="here">
          <h2 id="here">{t('cluster.here', { name: c.node.name })}</h2>
          <dl class="told">{#each facts(c) as [label, text] (label)}<dt>{label}</dt><dd><Lines lines={[{ text }]} /></dd>{/each}</dl>
          <Safety status={c} />
        </section>
      </div>
      <StoredPhotos status={c} changed={() => cluster.look()} />
      {#if c.partners?.length}
        <h2>{t('cluster.partners')}</h2>
        <Table label={t('cluster.partners')} heads={[t('partner.country'), t('partner.entries'), t('node.age'), t('partner.signed')]} rows={c.partners} key={(p) => p.origin} none="">
          {#snippet row(p)}
            <th scope="row">{country(p.origin)}</th>
            <td>{number(p.entries)}</td>
            <td class:warn={mark(p)}>{mark(p) ? '▲ ' : ''}{age(p.age_ms)}{#if mark(p)}<span class="note">{mark(p)}</span>{/if}</td>
            <td>{p.verified_at ? moment(p.verified_at) : '–'}</td>
          {/snippet}
        </Table>
      {/if}
    {/snippet}
  </Shown>
  {#if session.may('cluster.manage') && !cluster.value?.home}<Posts />{/if}
</main>
