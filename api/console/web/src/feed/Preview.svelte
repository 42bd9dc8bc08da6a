<!-- What a partner, or another service of this country, would see of an entry, and why not the rest. -->
<script lang="ts">
  import { Check, X } from 'lucide'
  import { Act, answer, api, Card, country, Fault, Row, type Schemas, Sending, session, t, word } from '../office/kit'
  import { isSameOffice, services } from '../office/services'
  import Facts from '../person/Facts.svelte'
  import Checks from './Checks.svelte'
  import Disclosed from './Disclosed.svelte'
  import { type Group, nameGroup } from './policy'

  let { entry }: { entry: Schemas['Entry'] } = $props()
  const sending = new Sending()
  let partners = $state.raw<string[]>([])
  let others = $state.raw<string[]>([])
  /** The code of a country, or a service after a stroke. */
  let viewer = $state('')
  let seen = $state.raw<Schemas['PartnerPreview']>()
  let groups = $state<Group[]>([])
  let disclosed = $state(0)
  const ignore = () => {}
  if (session.may('cluster.manage')) {
    const query = { consistency: 'local' } as const
    answer(api.GET('/v1/partners', { params: { query } })).then(({ items }) => (partners = items.map((one) => one.country)), ignore)
  }
  services().then((all) => (others = all.filter((name) => !isSameOffice(name, entry.origin.authority))), ignore)
  const service = $derived(viewer.startsWith('/') ? viewer.slice(1) : '')
  const path = $derived({ country: viewer, entry: entry.id })
  const explain = (code = '', detail = '') => word(service ? 'between' : 'share', code, word('share', code, detail))
  // Objects go by the policy alone, and can't be disclosed for one entry.
  const hidden = $derived(seen?.shown ? seen.groups.filter((one) => !one.shown && one.group !== 'objects').map((one) => one.group) : [])

  async function look() {
    sending.cancel() // Its answer would stand below another name.
    seen = undefined
    if (!viewer) return
    seen = await sending.run(path, (_, signal) => (service
      ? answer(api.GET('/v1/services/{service}/entries/{entry}', { params: { path: { service, entry: entry.id } }, signal }))
      : answer(api.GET('/v1/partners/{country}/entries/{entry}', { params: { path }, signal }))))
  }
</script>

{#if partners.length || others.length}
  <Card title={t('preview.title')}>
    <div class="field">
      <label for="preview-viewer">{t('audit.who')}</label>
      <select id="preview-viewer" bind:value={viewer} onchange={look}>
        <option value="">{t('choose')}</option>
        {#each partners as code (code)}<option value={code}>{country(code)}</option>{/each}
        {#each others as name (name)}<option value="/{name}">{name}</option>{/each}
      </select>
    </div>
    <Fault of={sending.problem} />
    {#if seen?.shown}
      {#if seen.entry}
        <p role="status"><strong>{t('preview.something')}</strong></p>
        <Facts of={seen.entry} />
      {/if}
      <ul class="rows">
        {#each seen.groups as { group, shown, code, detail } (group)}
          <Row title={nameGroup(group)} icon={shown ? Check : X} note={shown ? undefined : explain(code, detail)} />
        {/each}
      </ul>
    {:else if seen}
      <p role="status"><strong>{t('preview.nothing')}</strong> {explain(seen.code, seen.detail)}</p>
    {/if}
    {#if seen && !service}
      {#if hidden.length}
        <Act label={t('disclose.more')} go={t('disclose.go', { name: country(viewer) })} help={t('disclose.help')} asksReason
          body={[path, groups]} prepare={() => (groups = [])} done={() => disclosed++}
          send={({ header, reason, signal }) => answer(api.POST('/v1/partners/{country}/entries/{entry}/disclosure',
            { params: { path, header }, body: { groups, reason }, signal }))}>
          <Checks legend={t('policy.groups')} all={hidden} name={nameGroup} bind:ticked={groups} />
        </Act>
      {/if}
      {#key `${viewer}/${disclosed}`}<Disclosed partner={viewer} entry={entry.id} />{/key}
    {/if}
  </Card>
{/if}
