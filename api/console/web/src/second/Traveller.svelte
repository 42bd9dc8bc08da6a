<script lang="ts">
  import Problem from '../parts/Problem.svelte'
  import { country, date, moment } from '../words.svelte'
  import type { AttachmentView } from './attachment.svelte'
  import { t } from './words'

  // What came with a referral. compared is the photo that stands beside the list's, and is not shown twice.
  let { view, compared, retry }: { view: AttachmentView; compared: string | undefined; retry: () => void } = $props()
  const id = $props.id()
  const person = $derived(view.found?.traveller)
  const join = (parts: (string | undefined)[], by = ', ') => parts.filter(Boolean).join(by)
  const facts = $derived(person && ([
    ['zone.birth', join([person.birth && date(person.birth), person.birth_place])],
    ['zone.nationality', person.nationality && country(person.nationality)],
    ['zone.number', join(person.documents?.map((d) => join([d.number, d.issuer && country(d.issuer)])) ?? [], ' ; ')],
    ['papers.sex', person.sex && t(`papers.sex.${person.sex}`)],
    ['person.father', person.parents?.father],
    ['person.mother', person.parents?.mother],
  ] as const).filter(([, value]) => value))
</script>

<section class="traveller" aria-labelledby={id}>
  <h3 {id}>{t('traveller.title')}</h3>
  <Problem of={view.problem} />
  {#if person}
    <p class="name"><bdi>{person.names?.join(' · ') || t('lead.nameless')}</bdi></p>
    <dl class="read">
      {#each facts ?? [] as [label, value] (label)}<div><dt>{t(label)}</dt><dd><bdi>{value}</bdi></dd></div>{/each}
    </dl>
    <div class="photos">
      {#each view.photos.filter((photo) => photo.url !== compared) as photo (photo.url)}
        <figure><img src={photo.url} alt="" /><figcaption>{t(photo.ofDocument ? 'papers.photo' : 'photo.title')}</figcaption></figure>
      {/each}
    </div>
    {#if view.found?.keep_until}<p class="hint">{t('traveller.until', { time: moment(view.found.keep_until) })}</p>{/if}
  {:else if view.found && view.found.state !== 'present'}
    <p role="status">{t(`traveller.${view.found.state}`)}</p>
  {:else if !view.problem}
    <p role="status">{t('app.starting')}</p>
  {/if}
  {#if view.problem || view.found?.state === 'absent' || view.found?.state === 'unreachable'}
    <button type="button" class="quiet" onclick={retry}>{t('traveller.retry')}</button>
  {/if}
</section>

<style>
  .traveller { margin: .6rem 0; padding: .5rem .8rem; background: var(--back); border-radius: .6rem; }
  h3 { margin: 0; }
  .name { margin: 0; font-size: 1.3rem; font-weight: 700; overflow-wrap: anywhere; }
  .read { display: flex; flex-wrap: wrap; gap: .1rem 1.4rem; }
  .photos { display: flex; flex-wrap: wrap; gap: .5rem; }
  figure { margin: 0; font-size: .88rem; }
  img { display: block; max-width: 100%; max-height: 14rem; border-radius: .5rem; }
</style>
