<script lang="ts">
  import { onDestroy, type Snippet, untrack } from 'svelte'
  import { session } from '../account/session.svelte'
  import Camera from '../camera/Camera.svelte'
  import type { Photo } from '../camera/photo'
  import Evidence from '../lead/Evidence.svelte'
  import Photos from '../lead/Photos.svelte'
  import type { Schemas } from '../lib/api'
  import { advice, colon, listed } from '../lib/words.svelte'
  import { encodePhoto } from '../referral/attachment'
  import { findQuestion, findStopId } from '../referral/standing'
  import Problem from '../ui/Problem.svelte'
  import { AttachmentView } from './attachment.svelte'
  import { findFaceLine, listChecks, listRows } from './comparison'
  import Comparison from './Comparison.svelte'
  import Correction from './Correction.svelte'
  import Original from './Original.svelte'
  import { findPresented } from './presented.svelte'
  import type { Opened } from './record.svelte'
  import { t } from './words'
  import WrongAttachment from './WrongAttachment.svelte'

  // The traveller beside the entry with the verdict, which is the children, then the evidence and what would settle the doubt.
  let { one, record, children }: { one: Opened; record: Schemas['Adjudication']; children: Snippet } = $props()
  const view = new AttachmentView()
  // No officer referred a discreet alert or a skipped lead, so neither has an attachment.
  const hasAttachment = $derived(!record.discreet && record.attention !== 'skipped' && session.may('verdicts.decide'))
  const faces = $derived((session.may('photos.read') && record.view?.photos) || [])
  const probe = $derived(one.photo?.url ?? view.photos.find((photo) => !photo.ofDocument)?.url)
  const otherPhotos = $derived(view.photos.filter((photo) => !faces.length || photo.url !== probe))
  const rows = $derived(listRows(view.found, one.entry))
  const waits = $derived(record.instruction?.verdicts?.includes('confirmed'))
  const canCorrect = $derived(view.found?.state === 'present' || view.found?.state === 'absent')

  async function addPhoto(photo: Photo) {
    const photos = [{ image: await encodePhoto(photo, null) }]
    if (await one.correction.save(one.id, { photos })) one.show(null)
  }

  const read = () => void view.read(record)
  const changes = $derived([record.place, record.view?.evidence, one.entry?.revision, one.correction.saves])
  const version = $derived(hasAttachment && session.reachable && JSON.stringify(changes))
  $effect(() => {
    if (version) untrack(read)
  })
  $effect(() => {
    const traveller = view.found?.traveller
    untrack(() => {
      findPresented(findStopId(record)).remember(traveller)
      one.clearance.propose(traveller?.documents?.map((d) => d.number) ?? [])
    })
  })
  $effect(() => {
    one.attachedEvidence = view.found?.evidence
    one.attachedWarnings = view.found?.warnings?.filter(({ kind }) => kind === 'own_national')
  })
  $effect(() => {
    one.verdict.question = findQuestion(record, one.evidence)
  })
  onDestroy(() => view.close())
</script>

<div class:comparing={waits && !one.verdict.verdict && !one.verdict.taken}>
  <section class="traveller" aria-label={t('traveller.title')}>
    {#if faces.length}<Photos {faces} {probe} others={otherPhotos} />
    {:else if otherPhotos.length}
      <div>
        {#each otherPhotos as photo (photo.url)}
          <figure><img src={photo.url} alt="" /><figcaption>{t(photo.ofDocument ? 'papers.photo' : 'photo.title')}</figcaption></figure>
        {/each}
      </div>
    {/if}
    <div>
      {#if rows.length}<Comparison {rows} face={findFaceLine(record, one.evidence)} />{/if}
      <Problem of={view.problem} />
      {#if view.found && view.found.state !== 'present'}
        <p role="status">{t(view.found.lost ? 'traveller.lost' : `traveller.${view.found.state}`)}</p>
      {:else if hasAttachment && !view.found && !view.problem}
        <p role="status">{t('app.starting')}</p>
      {/if}
      {#if view.problem || view.found?.state === 'absent' || view.found?.state === 'unreachable'}
        <button type="button" class="quiet" onclick={read}>{t('traveller.retry')}</button>
      {/if}
    </div>
  </section>
  {@render children()}
</div>
{#if one.photo}
  {@const photo = one.photo}
  {#if !faces.length}<img src={photo.url} alt={t('photo.taken')} />{/if}
  {#if canCorrect}
    <button type="button" aria-disabled={one.correction.busy} onclick={() => addPhoto(photo)}>{t('correct.photo')}</button>
  {/if}
  <button type="button" class="quiet" onclick={() => one.show(null)}>{t('photo.again')}</button>
{:else if canCorrect || (faces.length && record.status === 'possible')}
  <details>
    <summary>{t('record.compare')}</summary>
    <p class="hint">{t('record.compare.hint')}</p>
    <Camera taken={(photo) => one.take(photo)} />
  </details>
{/if}
{#if view.found}<Original attachment={view.found} />{/if}
{#if canCorrect}<Correction {one} traveller={view.found?.traveller} />{/if}
{#if view.found?.state === 'present'}<WrongAttachment {one} attachment={view.found} />{/if}
<p>
  <strong>{t(`card.band.${record.band}`)}</strong
  >{#if record.carried_by.length}{colon()}{listed(record.carried_by.map((k) => t(`kind.${k}`)))}{/if}
  <Evidence persons={one.evidence} part="rest" />
</p>
{#if record.rule}<p>{advice(record.rule.text)}</p>{/if}
{#if waits && one.entry && (!record.discreet || record.minor) && one.entry.action !== 'discreet_check'}
  <h3>{t('card.settle')}</h3>
  <ul class="doubts">{#each listChecks(rows, faces.length > 0, !!probe) as check (check)}<li>{check}</li>{/each}</ul>
{/if}

<style>
  .traveller { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(18rem, 100%), 1fr)); gap: 0 1rem; margin: .3rem 0; }
  figure { display: inline-block; margin: 0 .5rem 0 0; font-size: .88rem; }
  img { display: block; max-width: 100%; max-height: 14rem; border-radius: .5rem; }
</style>
