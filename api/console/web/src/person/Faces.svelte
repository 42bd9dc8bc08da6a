<script lang="ts">
  import { onDestroy } from 'svelte'
  import { Act, advice, answer, api, Card, day, Fault, Icon, Note, type Schemas, Sending, session, t, word } from '../office/kit'
  import type { Portrait } from './form/draft.svelte'
  import Portraits from './form/Portraits.svelte'
  import { canKeep, photoForm } from './form/portraits'

  let { entry, write, changed }: { entry: Schemas['Entry']; write: boolean; changed: () => Promise<void> } = $props()
  const sending = new Sending()
  let chosen = $state.raw<Portrait[]>([])
  onDestroy(() => chosen.forEach((p) => URL.revokeObjectURL(p.photo.url)))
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
</script>

<Card title={t('group.photo')}>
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
        {#if write}
          <Act look="quiet" label={t('photo.remove')} title={t('photo.remove.nth', { n: i + 1 })} help={t('photo.remove.help')}
            done={changed} send={(call) => answer(api.DELETE('/v1/entries/{entry}/faces/{face}', {
              params: { path: { entry: entry.id, face: f.id }, header: header(call.header['Idempotency-Key']) }, signal: call.signal,
            }))} />
        {/if}
      </li>
    {/each}
  </ul>
  {#if warning}<Note role="alert">{warning}</Note>{/if}
  {#if write}
    <Portraits all={chosen} change={(all) => (chosen = all)} most={1} />
    {#if chosen.some(canKeep)}
      <button type="button" class="main" aria-disabled={sending.busy} onclick={add}>{t('photo.enrol')}</button>
    {/if}
    <Fault of={sending.problem} />
  {/if}
</Card>

<style>
  ul { display: grid; grid-template-columns: repeat(auto-fill, minmax(11rem, 1fr)); gap: var(--pad); padding: 0; list-style: none; }
  li { display: grid; gap: .3rem; align-content: start; justify-items: start; }
  img { width: 100%; height: 13rem; object-fit: contain; background: var(--back); border-radius: var(--radius); }
</style>
