<script lang="ts">
  import { explainUnreadable, photoTypes } from '../../camera/photo'
  import { advice, Fault, Note, type Schemas, t, word } from '../../office/kit'
  import type { Portrait } from './draft.svelte'
  import { isPictureOnly, judged, taken } from './portraits'

  let { all, change, most = 10 }: { all: Portrait[]; change: (all: Portrait[]) => void; most?: number } = $props()
  let busy = $state(false)
  let unreadable = $state.raw<unknown>()

  async function pick(e: Event & { currentTarget: HTMLInputElement }) {
    const files = [...(e.currentTarget.files ?? [])].slice(0, most - all.length)
    e.currentTarget.value = ''
    busy = true
    unreadable = undefined
    const got: (Portrait | undefined)[] = []
    // One at a time, since the node takes only so many bytes from one account at once.
    for (const file of files) got.push(await taken(file).catch((e: unknown) => void (unreadable = e)))
    change([...all, ...got.filter((p) => p !== undefined)])
    busy = false
  }
  async function choose(p: Portrait, face: Schemas['Box']) {
    busy = true
    const again = await judged(p.photo, face)
    change(all.map((one) => (one === p ? again : one)))
    busy = false
  }
  function remove(p: Portrait) {
    URL.revokeObjectURL(p.photo.url)
    change(all.filter((one) => one !== p))
  }
  const part = (n: number, of: number) => `${(100 * n) / of}%`
  const good = (p: Portrait) => p.verdict?.accepted ?? false
  /** Accepted, but to be replaced as soon as there is a better one. */
  const poor = (p: Portrait) => p.verdict?.quality?.flags?.includes('low_quality_reference') ?? false
  function why(v: Schemas['PhotoVerdict']) {
    const what = v.advice ?? v.quality?.advice
    return what?.fr ? advice(what) : word('fault', v.code, v.detail)
  }
</script>

<ul class="portraits">
  {#each all as p, i (p.photo.url)}
    <li>
      <div class="picture">
        <img src={p.photo.url} alt={t('photo.nth', { n: i + 1 })} width={p.photo.width} height={p.photo.height} />
        {#each p.verdict?.boxes ?? [] as box, n (n)}
          <button type="button" class="face" aria-label={t('photo.face', { n: n + 1 })} onclick={() => choose(p, box)}
            style:left={part(box.left, p.photo.width)} style:top={part(box.top, p.photo.height)}
            style:width={part(box.right - box.left, p.photo.width)} style:height={part(box.bottom - box.top, p.photo.height)}><span aria-hidden="true">{n + 1}</span></button>
        {/each}
      </div>
      <div>
        {#if p.verdict}
          {const isFine = $derived(good(p) && !poor(p))}
          <Note tone={isFine ? 'good' : 'warn'}>
            {t(isFine ? 'photo.good' : good(p) ? 'photo.poor' : 'photo.unfit')} {isFine ? '' : why(p.verdict)}
          </Note>
        {/if}
        {#if isPictureOnly(p)}<p>{t('warning.picture_only')}</p>{:else if poor(p)}<p>{t('warning.low_quality_reference')}</p>{/if}
        <Fault of={p.problem} />
        <button type="button" onclick={() => remove(p)}>{t('photo.remove')}</button>
      </div>
    </li>
  {/each}
</ul>
{#if all.length < most}
  <label class="button"><input type="file" class="unseen" accept={photoTypes} multiple={most > 1} onchange={pick} disabled={busy} />{busy ? t('photo.judging') : t('photo.upload')}</label>
{/if}
{#if unreadable}<Note role="alert">{explainUnreadable(unreadable)}</Note>{/if}

<style>
  ul { display: grid; gap: var(--pad); padding: 0; list-style: none; }
  li { display: grid; grid-template-columns: min(11rem, 40%) 1fr; gap: var(--pad); align-items: start; }
  .picture img { max-height: 13rem; }
</style>
