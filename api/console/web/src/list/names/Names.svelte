<script lang="ts">
  import { onMount } from 'svelte'
  import {
    answer, api, colon, Form, Head, Input, keepTyped, knowPeople, moment, Reading, type Schemas, Sending, session, Shown, t, Table, Tag, to,
    who,
  } from '../../office/kit'
  import Propose from './Propose.svelte'
  import Review from './Review.svelte'

  /** Which spellings are one name, and what people want to change about that. */
  const typed = keepTyped('spelling', () => ({ spelling: '' }))
  let asked = $state('')
  let proposing = $state(false)
  let reviewing = $state(0)
  const form = new Sending()
  const families = new Reading<Schemas['NameFamilies']>((consistency) => answer(api.GET('/v1/name-families', { params: { query: { spelling: asked, consistency } } })))
  const changes = new Reading<Schemas['FamilyChangeList']>((consistency) => answer(api.GET('/v1/name-families/changes', { params: { query: { consistency, limit: 100 } } })))
  onMount(() => {
    void knowPeople()
    void changes.look()
  })
  function search() {
    asked = typed.spelling.trim()
    if (asked) void families.look()
  }
  const about = (c: Schemas['FamilyChange']) => (c.kind === 'withdraw' ? t('family.back', { n: c.change ?? 0 }) : (c.spellings ?? []).join(', '))
</script>

<Head title={t('families.title')} back={[to('entries'), t('nav.entries')]}>
  {#if session.may('families.decide')}<button type="button" class="main" onclick={() => (proposing = true)}>{t('family.propose')}</button>{/if}
</Head>
<p>{t('families.help')}</p>
<section class="panel">
  <Form sending={form} go={t('family.search')} submit={search} label={t('family.search')}>
    <Input label={t('family.spelling')} at="/spelling" bind:value={typed.spelling} maxlength={40} spellcheck="false" />
  </Form>
  {#if asked}
    <Shown of={families}>
      {#snippet children(l)}
        {#if l.items.length}<ul>{#each l.items as f (f.id)}<li><strong>{t(`family.${f.part}`)}</strong>{colon()}<bdi>{f.spellings.map((s) => s.spelling).join(', ')}</bdi></li>{/each}</ul>{:else}<p>{t('family.none')}</p>{/if}
      {/snippet}
    </Shown>
  {/if}
</section>
<h2>{t('audit.changes')}</h2>
<Shown of={changes}>
  {#snippet children(l)}
    <Table label={t('audit.changes')} heads={[t('family.spellings'), t('column.status'), t('family.by'), t('family.why'), t('actions')]}
      rows={l.items} key={(c) => c.number} none={t('family.nochanges')}>
      {#snippet row(c)}
        <th scope="row"><bdi>{about(c)}</bdi></th>
        <td><Tag tone={c.in_force ? 'good' : c.status === 'proposed' ? 'warn' : 'plain'}>{t(`family.${c.status}`)}</Tag></td>
        <td>{who(c.proposed_by)}<span class="note">{moment(c.proposed_at)}</span></td>
        <td><bdi>{c.justification}</bdi></td>
        <td class="act">{#if session.may('families.decide') && c.status === 'proposed'}<button type="button" class="quiet" aria-label={t('family.review.of', { what: about(c) })} onclick={() => (reviewing = c.number)}>{t('family.review')}</button>{/if}</td>
      {/snippet}
    </Table>
  {/snippet}
</Shown>
{#if proposing}<Propose done={() => changes.look()} close={() => (proposing = false)} />
{:else if reviewing}<Review number={reviewing} done={() => changes.look()} close={() => (reviewing = 0)} />{/if}
