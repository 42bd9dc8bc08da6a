<script lang="ts">
  import { onMount, untrack } from 'svelte'
  import {
    answer, api, Ask, date, fields, Input, Lines, listed, Option, Reading, Refused, type Schemas, Sending, Shown, t, word,
  } from '../../office/kit'
  import { isSameOwner } from '../../office/owner'
  import { askAboutConflicts, refuseConflicts, writeLink } from '../link'
  import { differences } from '../told'

  // Merges an entry into another, or with asLink links the two. Without into, the other entry is searched by name.
  type Props = {
    entry: Schemas['Entry']; into?: string; asLink?: boolean; done: (written: Schemas['EntryWritten']) => void; close: () => void
  }
  let { entry, into = '', asLink = false, done, close }: Props = $props()
  /** The node has refused to merge two cases, so the link is offered. */
  let hasTwoCases = $state(false)
  const isLink = $derived(asLink || hasTwoCases)
  const sending = new Sending()
  let name = $state(untrack(() => entry.names[0]?.full ?? ''))
  let chosen = $state('')
  const target = new Reading<Schemas['Entry']>(() => answer(api.GET('/v1/entries/{entry}', { params: { path: { entry: chosen } } })))
  const found = new Reading(async () => {
    const reason = isLink ? t('link.go') : t('merge.purpose')
    const body = { q: name.trim(), status: 'active', purpose: 'investigation', reason, limit: 10 } as const
    const { items } = await answer(api.POST('/v1/entries/search', { body }))
    const fits = (origin?: Schemas['Origin']) => (isLink ? origin?.country === entry.origin.country : isSameOwner(origin, entry.origin))
    return items.filter((other) => other.id !== entry.id && fits(other.origin))
  })

  function choose(id: string) {
    chosen = id
    hasTwoCases = false
    sending.problem = null
    target.value = null
    void target.look()
  }

  function searchOnEnter(e: KeyboardEvent) {
    if (e.key !== 'Enter') return
    e.preventDefault()
    void found.look()
  }

  function explainRefusal(e: unknown) {
    if (fields(e).some((f) => f.code === 'two_cases')) {
      hasTwoCases = true
      return t('link.twoCases')
    }
    const names = fields(e).filter((f) => f.code === 'differs').map((f) => word('column', f.pointer?.split('/').pop() ?? ''))
    if (names.length) return t('merge.differs', { fields: listed(names) })
    return e instanceof Refused && e.problem.code === 'bad_transition' ? t('merge.ended') : e
  }

  async function merge(reason: string) {
    if (!target.value) {
      sending.problem = t('merge.lacking')
      return false
    }
    const body = { into: target.value.id, reason }
    const written = await sending.run(body, (key, signal) => answer(api.POST('/v1/entries/{entry}/merge', {
      params: { path: { entry: entry.id }, header: { 'Idempotency-Key': key, ...refuseConflicts(sending, body.into) } }, body, signal,
    })))
    askAboutConflicts(sending, body.into)
    sending.problem = explainRefusal(sending.problem)
    if (written) done(written)
    return !!written
  }

  async function link(reason: string) {
    if (!target.value) {
      sending.problem = t('link.lacking')
      return false
    }
    const other = target.value.id
    const written = await writeLink(sending, entry, other, reason)
    askAboutConflicts(sending, other)
    if (written) done(written)
    return !!written
  }

  onMount(() => {
    if (into) choose(into)
    else if (name) void found.look()
  })
</script>

<Ask title={isLink ? t('link.title') : t('merge.title')} go={isLink ? t('link.go') : t('merge.go')} {sending}
  submit={isLink ? link : merge} {close} reason={t('reason')} hint={t('reason.hint')}>
  <p>{isLink ? t('link.help') : t('merge.help')}</p>
  {#if !into}
    <div class="search">
      <Input label={isLink ? t('link.name') : t('merge.name')}
        at="/q" bind:value={name} maxlength={200} onkeydown={searchOnEnter} />
      <button type="button" onclick={() => found.look()}>{t('form.search')}</button>
    </div>
    <Shown of={found}>
      {#snippet children(others)}
        {#each others as { id, names, births = [], action } (id)}
          {const note = $derived([...births.map((birth) => date(birth.date)), t(`action.${action}`), `…${id.slice(-6)}`].join(' · '))}
          <Option title={names[0]?.full ?? t('lead.nameless')} {note} chosen={chosen === id} choose={() => choose(id)} />
        {:else}<p>{t('merge.none')}</p>{/each}
      {/snippet}
    </Shown>
  {/if}
  <Shown of={target}>
    {#snippet children(other)}
      {const rows = $derived(differences(entry, other))}
      {#if rows.length}
        <table>
          <thead>
            <tr>
              <th>{t('merge.field')}</th>
              <th>{isLink ? t('link.this') : t('merge.this')}</th>
              <th>{isLink ? t('link.other') : t('merge.other')}</th>
            </tr>
          </thead>
          <tbody>
            {#each rows as row (row.key)}
              <tr><th scope="row">{row.label}</th><td><Lines lines={row.before} /></td><td><Lines lines={row.lines} /></td></tr>
            {/each}
          </tbody>
        </table>
      {/if}
    {/snippet}
  </Shown>
</Ask>

<style>
  .search { display: grid; grid-template-columns: 1fr auto; gap: .5rem; align-items: end; }
  .search button { margin-bottom: var(--pad); }
  table { width: 100%; margin-top: .6rem; table-layout: fixed; font-size: .9rem; }
  table :is(th, td) { padding-inline: 0 .3rem; white-space: normal; overflow-wrap: anywhere; }
</style>
