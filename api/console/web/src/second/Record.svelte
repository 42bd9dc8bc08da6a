<script lang="ts">
  import { onDestroy, untrack } from 'svelte'
  import type { Schemas } from '../api'
  import Camera from '../parts/Camera.svelte'
  import Photos from '../parts/Photos.svelte'
  import Problem from '../parts/Problem.svelte'
  import Verdict from '../parts/Verdict.svelte'
  import { to } from '../route.svelte'
  import { session } from '../session.svelte'
  import { nameVerdict } from '../verdict.svelte'
  import { colon, listed, moment } from '../words.svelte'
  import { AttachmentView } from './attachment.svelte'
  import Clearance from './Clearance.svelte'
  import Entry from './Entry.svelte'
  import FollowUps from './FollowUps.svelte'
  import { nameAccount, nameStatus } from './names'
  import { opened } from './record.svelte'
  import ReportedDocument from './ReportedDocument.svelte'
  import Traveller from './Traveller.svelte'
  import { t } from './words'

  // place changes when somebody says something: then it is read again.
  let { id, place }: { id: string; place: string | undefined } = $props()
  const one = untrack(() => opened(id)) // each id has a component of its own
  const a = $derived(one.record)
  const photos = $derived(one.entry?.faces.filter((f) => f.has_photo).map((f) => f.id) ?? [])
  const mine = (s: Schemas['VerdictStep']) => s.by === session.me?.id
  const who = (s: Schemas['VerdictStep']) => (mine(s) ? t('record.you') : `${t(`record.role.${s.role}`)} ${nameAccount(s.by, s.by_login)}`)

  const attachment = new AttachmentView()
  // No officer saw a discreet alert, so none has an attachment.
  const showsTraveller = $derived(a && !a.discreet && session.may('verdicts.decide'))
  const compares = $derived(photos.length > 0 && session.may('photos.read'))
  const probe = $derived(one.photo?.url ?? attachment.photos.find((photo) => !photo.ofDocument)?.url)
  const readAttachment = () => void (a && attachment.read(a))
  const version = $derived(showsTraveller && session.reachable && a?.place)
  $effect(() => {
    if (version) untrack(readAttachment)
  })
  onDestroy(() => attachment.close())
  $effect(() => {
    const documents = attachment.found?.traveller?.documents
    if (documents) untrack(() => one.clearance.propose(documents.map((d) => d.number)))
  })

  $effect(() => {
    void place
    if (session.reachable) void one.read() // also what could not be read while the link was down
  })
</script>

<article class="record" aria-labelledby="record-title">
  <Problem of={one.problem} />
  {#if a}
    <h2 id="record-title" tabindex="-1" {@attach (title) => title.focus()}>{t('record.title', { post: a.post || t('status.nopost'), time: moment(a.searched_at) })}</h2>
    <p class="hint">{t('record.role.officer')} {nameAccount(a.searched_by, a.searched_by_login)}</p>
    <p><strong>{a.awaits ? t('queue.awaits') : nameStatus(a)}</strong></p>
    {#if a.discreet}<p class="problem"><span aria-hidden="true">▲</span> {t('record.discreet')}</p>{/if}
    <p>{t(`card.band.${a.band}`)}{#if a.carried_by.length}{colon()}{listed(a.carried_by.map((k) => t(`kind.${k}`)))}{/if}</p>

    {#if showsTraveller}<Traveller view={attachment} compared={compares ? probe : undefined} retry={readAttachment} />{/if}
    {#if a.document}<ReportedDocument report={a.document} />{/if}
    {#if one.entry}
      <h3 class="side-of">{t('record.entry')}</h3>
      <Entry entry={one.entry} changed={one.entry.revision !== a.revision}>
        {#if compares}
          <Photos entry={a.entry_id} faces={photos} {probe} />
          {#if one.photo}
            <button type="button" class="quiet" onclick={() => one.show(null)}>{t('photo.again')}</button>
          {:else if a.status === 'possible'}
            <details>
              <summary>{t('record.compare')}</summary>
              <p class="hint">{t('record.compare.hint')}</p>
              <Camera taken={(photo) => one.take(photo)} />
            </details>
          {/if}
        {/if}
      </Entry>
    {/if}

    {#if session.may('verdicts.decide')}
      <Verdict form={one.verdict} second decided={a.status !== 'possible'} onDocument={!!a.document} />
    {/if}
    {#if a.status === 'confirmed' || a.follow_ups?.length}<FollowUps {one} record={a} />{/if}
    {#if a.status === 'not_same_person' && !a.document}<Clearance {one} />{/if}

    <h3>{t('record.steps')}</h3>
    {#if a.steps.length}
      <ol class="steps">
        {#each a.steps as s, i (i)}
          <li>
            <strong>{nameVerdict(s.verdict, !!a.document)}</strong>
            {#if s.grounds?.length}<span>{s.grounds.map((g) => t(`ground.${g}`)).join(' · ')}</span>{/if}
            <span class="hint">{who(s)}, {t('queue.at', { post: s.post || t('status.nopost'), time: moment(s.at) })}</span>
            {#if s.note}<span class="note">« <bdi>{s.note}</bdi> »</span>{/if}
            {#if s.kept}<span class="mark">{t('record.kept')}</span>{/if}
            {#if s.late}<span class="mark">{t('record.late')}</span>{/if}
          </li>
        {/each}
      </ol>
    {:else}<p>{t('record.nobody')}</p>{/if}
    {#if session.may('evidence.export') && !a.document}
      <p><a class="button" href={to('log', `dossier/${id}`)}>{t('record.dossier')}</a></p>
    {/if}
    <p class="hint id">{t('lead.query')} {a.query_id}<br />{t('record.until', { time: moment(a.keep_until) })}</p>
  {:else if !one.problem}
    <p role="status">{t('app.starting')}</p>
  {/if}
</article>
