<script lang="ts">
  import { answer, api, type Schemas } from '../lib/api'
  import { colon, country, word } from '../lib/words.svelte'
  import Fault from '../office/parts/Fault.svelte'
  import Lines from '../office/parts/Lines.svelte'
  import { Sending } from '../office/send.svelte'
  import { isSameOffice, services } from '../office/services'
  import { t } from '../office/words'
  import { told } from '../person/told'
  import Disclose from './Disclose.svelte'
  import Disclosed from './Disclosed.svelte'

  /** What a partner, or another service of this country, would see of an entry, and why not the rest. */
  let { entry }: { entry: Schemas['Entry'] } = $props()
  const sending = new Sending()
  let partners = $state.raw<string[]>([])
  let others = $state.raw<string[]>([])
  /** The code of a country, or a service after a stroke. */
  let viewer = $state('')
  let seen = $state.raw<Schemas['PartnerPreview'] | null>(null)
  let disclosing = $state(false)
  let disclosed = $state(0)
  void answer(api.GET('/v1/partners', { params: { query: { consistency: 'local' } } })).then((l) => (partners = l.items.map((p) => p.country)), () => {})
  void services().then((all) => (others = all.filter((name) => !isSameOffice(name, entry.origin.authority))), () => {})
  const service = $derived(viewer.startsWith('/') ? viewer.slice(1) : '')
  const why = (code = '', detail = '') => word(service ? 'between' : 'share', code, word('share', code, detail))
  // Objects go by the policy alone, and can't be disclosed for one entry.
  const hidden = $derived(seen?.shown ? seen.groups.filter((g) => !g.shown && g.group !== 'objects').map((g) => g.group) : [])

  async function look() {
    sending.cancel() // its answer would stand below another name
    seen = null
    if (!viewer) return
    seen = (await sending.run([entry.id, viewer], (_, signal) => (service
      ? answer(api.GET('/v1/services/{service}/entries/{entry}', { params: { path: { service, entry: entry.id } }, signal }))
      : answer(api.GET('/v1/partners/{country}/entries/{entry}', { params: { path: { country: viewer, entry: entry.id } }, signal }))))) ?? null
  }
</script>

{#if partners.length || others.length}
  <section class="panel" aria-labelledby="preview">
    <h2 id="preview">{t('preview.title')}</h2>
    <div class="field">
      <label for="preview-viewer">{t('preview.who')}</label>
      <select id="preview-viewer" bind:value={viewer} onchange={look}>
        <option value="">{t('choose')}</option>
        {#each partners as p (p)}<option value={p}>{country(p)}</option>{/each}
        {#each others as name (name)}<option value="/{name}">{name}</option>{/each}
      </select>
    </div>
    <Fault of={sending.problem} />
    {#if seen}
      {#if !seen.shown}<p role="status"><strong>{t('preview.nothing')}</strong> {why(seen.code, seen.detail)}</p>
      {:else if seen.entry}
        <p role="status"><strong>{t('preview.something')}</strong></p>
        <dl class="told">{#each told(seen.entry).filter((f) => f.lines.length) as f (f.key)}<dt>{f.label}</dt><dd><Lines lines={f.lines} /></dd>{/each}</dl>
      {/if}
      {#if seen.shown}
        <ul>{#each seen.groups as g (g.group)}<li>{g.shown ? '✓' : '✕'} {t(`group.${g.group}`)}{g.shown ? '' : colon() + why(g.code, g.detail)}</li>{/each}</ul>
      {/if}
      {#if !service}
        {#if hidden.length}<button type="button" onclick={() => (disclosing = true)}>{t('disclose.more')}</button>{/if}
        {#key `${viewer}/${disclosed}`}<Disclosed partners={[viewer]} entry={entry.id} />{/key}
      {/if}
    {/if}
  </section>
{/if}
{#if disclosing}<Disclose partner={viewer} entry={entry.id} {hidden} done={() => disclosed++} close={() => (disclosing = false)} />{/if}
