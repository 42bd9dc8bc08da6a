<script lang="ts">
  import { onDestroy } from 'svelte'
  import { session } from '../account/session.svelte'
  import { answer, api, type Schemas } from '../lib/api'
  import { advice, word } from '../lib/words.svelte'
  import Ask from '../office/parts/Ask.svelte'
  import Fault from '../office/parts/Fault.svelte'
  import { Sending } from '../office/send.svelte'
  import { day, t } from '../office/words'
  import Card from '../ui/Card.svelte'
  import Icon from '../ui/Icon.svelte'
  import Note from '../ui/Note.svelte'
  import type { Portrait } from './form/draft.svelte'
  import Portraits from './form/Portraits.svelte'
  import { canKeep, photoForm } from './form/portraits'

  let { entry, write, changed }: { entry: Schemas['Entry']; write: boolean; changed: () => Promise<void> } = $props()
  const sending = new Sending()
  let chosen = $state.raw<Portrait[]>([])
  onDestroy(() => chosen.forEach((p) => URL.revokeObjectURL(p.photo.url)))
  let removing = $state.raw<Schemas['Face'] | null>(null)
  let absent = $state<Record<string, boolean>>({})
  let warning = $state('')
  const poor = (f: Schemas['Face']) => f.quality.flags?.includes('low_quality_reference')
  const header = (key: string) => ({ 'If-Match': `"${entry.revision}"`, 'Idempotency-Key': key })

  async function add() {
    const { photo, face } = chosen[0]!
    const got = await sending.run([photo.url, face, entry.revision], (key, signal) => answer(api.POST('/v1/entries/{entry}/faces', {
      params: { path: { entry: entry.id }, header: { ...header(key), 'X-Keep-Pictures': true } },
      body: photoForm(photo, face) as never, bodySerializer: (f) => f as unknown as FormData, signal,
    })))
    if (!got) return
    URL.revokeObjectURL(photo.url)
    chosen = []
    // What the photo can still catch stands below it.
    const others = got.warnings?.filter(({ code }) => code !== 'picture_only' && code !== 'low_quality_reference')
    warning = others?.map((one) => word('warning', one.code, one.detail)).join(' ') ?? ''
    await changed()
  }
  async function remove() {
    const face = removing!.id
    const got = await sending.run([face, entry.revision], (key, signal) => answer(api.DELETE('/v1/entries/{entry}/faces/{face}', {
      params: { path: { entry: entry.id, face }, header: header(key) }, signal,
    })))
    if (got) await changed()
    return !!got
  }
</script>

<Card title={t('entry.faces')}>
  {#if !entry.faces.length}<p>{t('photo.none')}</p>{/if}
  <ul class="faces">
    {#each entry.faces as f, i (f.id)}
      <li>
        {#if !f.has_photo || !session.may('photos.read') || absent[f.id]}<span class="absent">{t(f.has_photo ? 'photo.away' : 'photo.template')}</span>
        {:else}<img src="/v1/entries/{entry.id}/faces/{f.id}/photo?consistency=local" alt={t('photo.nth', { n: i + 1 })} onerror={() => (absent[f.id] = true)} />{/if}
        {#if f.added_at}<span class="note">{t('photo.added', { at: day(f.added_at) })}</span>{/if}
        {#if poor(f)}
          <span class="warn">
            <Icon /> {f.quality.advice?.fr ? advice(f.quality.advice) : ''}
            {f.replace_by ? t('photo.replace', { at: day(f.replace_by) }) : ''}
          </span>
        {/if}
        {#if f.model === 'picture_only'}<span class="warn"><Icon /> {t('warning.picture_only')}</span>{/if}
        {#if write}<button type="button" class="quiet" aria-label={t('photo.remove.nth', { n: i + 1 })} onclick={() => (removing = f)}>{t('photo.remove')}</button>{/if}
      </li>
    {/each}
  </ul>
  {#if warning}<Note role="alert">{warning}</Note>{/if}
  {#if write}
    <Portraits all={chosen} change={(all) => (chosen = all)} most={1} />
    {#if chosen.some(canKeep)}
      <button type="button" class="main" aria-disabled={sending.busy} onclick={add}>{t(sending.busy ? 'send.busy' : 'photo.enrol')}</button>
    {/if}
    {#if !removing}<Fault of={sending.problem} />{/if}
  {/if}
</Card>
{#if removing}
  <Ask title={t('photo.remove.title')} go={t('photo.remove')} {sending} submit={remove} close={() => (removing = null)}><p>{t('photo.remove.help')}</p></Ask>
{/if}

<style>
  ul { display: grid; grid-template-columns: repeat(auto-fill, minmax(11rem, 1fr)); gap: var(--pad); padding: 0; list-style: none; }
  li { display: grid; gap: .3rem; align-content: start; justify-items: start; }
  img { width: 100%; height: 13rem; object-fit: contain; background: var(--back); border-radius: var(--radius); }
</style>
