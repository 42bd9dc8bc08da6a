<script lang="ts" module>
  import { warnBeforeUnload } from '../../office/parts/unsaved'
  import type { Part } from '../parts'
  import { Draft, makeDocument, makeObject } from './draft.svelte'

  type Kept = { key: string; draft: Draft; base: import('../../lib/api').Schemas['Entry'] | null }
  /** The draft on the screen. */
  let kept = $state.raw<Kept | null>(null)
  /** The drafts by entry and tab, and the new one. They outlast other screens and the lock, and go with the person. */
  const drafts = new Map<string, Kept>()
  warnBeforeUnload(() => [...drafts.values()].some(({ draft }) => draft.isUnsaved))
  function keep(next: Kept) {
    drafts.set(next.key, (kept = next))
  }
  const makeKey = (id: string, part = '') => `${id}/${part}`
  export const hasUnsaved = (id: string, part: string) => drafts.get(makeKey(id, part))?.draft.isUnsaved ?? false
  /** Forgets a draft and its photos, which the browser else keeps as long as the page. */
  function drop(draft = kept?.draft) {
    for (const p of draft?.portraits ?? []) URL.revokeObjectURL(p.photo.url)
    for (const [key, one] of drafts) if (one.draft === draft) drafts.delete(key)
    if (kept?.draft === draft) kept = null
  }
  export function wipeDraft() {
    for (const { draft } of drafts.values()) drop(draft)
    warned = {}
  }
  /** What the node found worth a look in an entry that was just written. */
  let warned = $state.raw<Record<string, import('../../lib/api').Schemas['Warning'][]>>({})
  export function keepWarnings(written: import('../../lib/api').Schemas['EntryWritten']) {
    warned = { [written.id]: written.warnings ?? [] }
  }
  export const warnings = (id: string) => warned[id] ?? []
</script>

<script lang="ts">
  import { onMount, untrack } from 'svelte'
  import { answer, api, Card, Differences, Fault, Form, Input, Note, Refused, type Schemas, session, t, to } from '../../office/kit'
  import { askAboutConflicts, refuseConflicts } from '../link'
  import Named from '../Named.svelte'
  import { describeClash, type Difference, differences } from '../told'
  import Case from './Case.svelte'
  import Clashes, { type Clash } from './Clashes.svelte'
  import Countries from './Countries.svelte'
  import Documents from './Documents.svelte'
  import { type Choices, mergeEdits } from './merge'
  import Objects from './Objects.svelte'
  import Person from './Person.svelte'
  import Portraits from './Portraits.svelte'
  import { canKeep, enrolled } from './portraits'

  /** The entry and its tab to change, or none for a new entry. saved reads it again before it is shown. */
  let { id = '', part, saved }: { id?: string; part?: Part; saved?: () => Promise<void> } = $props()
  const key = untrack(() => makeKey(id, part))
  /** Where the form leads back to. It is fixed, since an answer may come when another tab is open. */
  const page = untrack(() => to('entries', id && key))
  let problem = $state.raw<unknown>(null)
  /** What somebody else changed meanwhile. */
  let theirs = $state.raw<Difference[]>([])
  /** The fields that both changed, while the person chooses. */
  let asking = $state.raw<{ of: Clash[]; choose: (choice: Choices) => void } | null>(null)
  const draft = $derived(kept?.key === key ? kept.draft : undefined)

  onMount(() => {
    let gone = false
    void begin(() => gone)
    return () => (gone = true)
  })
  async function begin(gone: () => boolean) {
    const earlier = drafts.get(key)
    if (earlier && (!id || earlier.draft.isUnsaved)) return keep(earlier)
    kept = null
    if (!id) return keep({ key, draft: new Draft(), base: null })
    try {
      const base = await answer(api.GET('/v1/entries/{entry}', { params: { path: { entry: id } } }))
      const draft = new Draft(base)
      if (part === 'documents' && !draft.documents.length) draft.documents.push(makeDocument())
      if (part === 'objects' && !draft.objects.length) draft.objects.push(makeObject())
      if (!gone()) keep({ key, draft, base }) // else another one is typed by now
    } catch (e) {
      problem = e
    }
  }

  async function save() {
    const { draft, base } = kept!
    if (!(await draft.readTyped())) return
    const input = draft.input
    const photos = draft.portraits.map((p) => [p.photo.url, p.face])
    const here = apart
    const asking = refuseConflicts(draft.sending, draft.samePersonAs)
    const creating = (key: string) => ({ header: { ...asking, 'Idempotency-Key': key, 'X-Keep-Pictures': true } })
    const got = await draft.sending.run([input, draft.revision, photos, here], async (key, signal) =>
      id
        ? answer(api.PUT('/v1/entries/{entry}', {
          params: { path: { entry: id }, header: { ...asking, 'If-Match': `"${draft.revision}"`, 'Idempotency-Key': key } },
          body: input, signal,
        }))
        : here
        ? (await answer(api.POST('/v1/provisional', {
          params: creating(key), body: { ...input, faces: await enrolled(draft.portraits) }, signal,
        }))).entry
        : answer(api.POST('/v1/entries', {
          params: creating(key), body: { ...input, status: 'draft', faces: await enrolled(draft.portraits) }, signal,
        })))
    if (got) {
      // A provisional entry comes back whole, and its warnings are those for the officer.
      if (!('origin' in got) && got.warnings?.length) warned = { [got.id]: got.warnings }
      await saved?.()
      const shown = kept?.draft === draft
      drop(draft)
      if (!shown) return // another one is typed by now
      location.hash = id ? page : to('entries', here ? 'provisional' : got.id)
      return
    }
    askAboutConflicts(draft.sending, draft.samePersonAs)
    const refused = draft.sending.problem
    if (base && refused instanceof Refused && refused.problem.code === 'revision_conflict') await meet(draft, base)
  }

  /** Sets what was typed on the revision that somebody else made meanwhile, and shows what they changed. */
  async function meet(draft: Draft, base: Schemas['Entry']) {
    try {
      const now = await answer(api.GET('/v1/entries/{entry}', { params: { path: { entry: id } } }))
      await merge(draft, base, now, {})
    } catch (e) {
      problem = e
    }
  }

  /** The draft keeps its old revision, and so can't be saved, until each field that both changed has a choice. */
  async function merge(draft: Draft, base: Schemas['Entry'], now: Schemas['Entry'], choices: Choices) {
    // The form could be changed while it was sent, and the merge needs all of it read.
    const conflict = draft.sending.problem
    if (!(await draft.readTyped()) || kept?.draft !== draft) return
    const { value, clashes } = mergeEdits(new Draft(base).input, draft.input, new Draft(now).input, choices)
    if (clashes.length) {
      const of = clashes.map((field) => describeClash(field, draft.input, now))
      asking = { of, choose: (choice) => void merge(draft, base, now, { ...choices, ...choice }) }
      return
    }
    asking = null
    theirs = differences(base, now)
    const next = new Draft({ ...value, id, revision: now.revision }, true)
    next.sending.problem = conflict
    next.samePersonAs = draft.samePersonAs
    next.reason = draft.reason
    next.assessment = draft.assessment
    keep({ key, draft: next, base: now })
  }

  function leave() {
    drop()
    location.hash = page
  }
  const ended = (day: string, iso = '') => day > iso.slice(0, 10)
  /** Who keeps an entry longer than was decided says why this one. */
  const longer = $derived(!!kept?.base && kept.base.status !== 'draft' &&
    (ended(kept.draft.reviewDay, kept.base.review_by) || ended(kept.draft.lastDay, kept.base.expires_at)))
  /** The entry that has the same document, when there is one. */
  const other = $derived.by(() => {
    const e = draft?.sending.problem
    return e instanceof Refused && e.problem.code === 'duplicate_person' ? /[A-Z]{1,3}-[0-9a-f-]{36}/.exec(e.problem.errors?.[0]?.detail ?? '')?.[0] : undefined
  })
  /** A post that is cut off keeps a new entry to itself. */
  const apart = $derived(!id && session.may('provisional.write') && !session.me!.stamp.connected)
  const ready = $derived(draft?.portraits.every(canKeep) ?? true)
</script>

<Fault of={problem} />
{#if draft}
  {#if apart}<Note>{t('provisional.apart')}</Note>{/if}
  {#if !id}<p class="hint">{t('edit.required')}</p>{/if}
  <Form sending={draft.sending} go={t(id ? 'save' : apart ? 'provisional.save' : 'continue')} submit={save} cancel={leave}
    label={t(id ? 'edit.change' : 'edit.new')} stick>
    {#if part}
      <Card title={t(`tab.${part}`)}>
        {#if part === 'identity'}<Person {draft} />
        {:else if part === 'documents'}<Documents {draft} />
        {:else if part === 'objects'}<Objects {draft} />
        {:else if part === 'warrant'}<Case {draft} isShort={false} />
        {:else}<Countries {draft} />{/if}
      </Card>
    {:else}
      <div class="halves">
        <Card title={t('edit.person')}><Person {draft} /><Documents {draft} /><Objects {draft} /></Card>
        <div>
          <section class="panel" aria-labelledby="photos">
            <h2 id="photos">{t('group.photo')} <span class="note">{t('edit.photos.hint')}</span></h2>
            <Portraits all={draft.portraits} change={(all) => (draft.portraits = all)} />
            {#if !ready}<p class="wrong">{t('edit.photos.refused')}</p>{/if}
          </section>
          <!-- A provisional entry has no page on which to complete it. -->
          <Card title={t('edit.case')}><Case {draft} isShort={!apart} /></Card>
        </div>
      </div>
    {/if}
    {#if other && other !== draft.samePersonAs && draft.distinct.every((d) => d.entry !== other)}
      <section class="panel">
        <h2>{t('twice.title')}</h2>
        <p><Named id={other} /></p>
        <div class="does">
          <button type="button" onclick={() => (draft.samePersonAs = other)}>{t('twice.same')}</button>
          <button type="button" onclick={() => draft.distinct.push({ entry: other, reason: '' })}>{t('twice.others')}</button>
        </div>
      </section>
    {/if}
    {#if draft.samePersonAs}
      <section class="panel">
        <p><Named id={draft.samePersonAs} /></p>
        <p>{t('twice.linked')} {t('link.help')}</p>
        <button type="button" onclick={() => (draft.samePersonAs = '')}>{t('link.remove')}</button>
      </section>
    {/if}
    {#each draft.distinct as d, i (d.entry)}
      {#if part === 'documents' || !kept?.base?.distinct_from?.some(({ entry }) => entry === d.entry)}
        <p>{t('column.distinct_from')} <Named id={d.entry} /></p>
        <Input label={t('twice.why')} at="/distinct_from/{i}/reason" bind:value={d.reason} maxlength={300} />
      {/if}
    {/each}
    {#if longer}<Input label={t('longer.title')} at="/extension_assessment" rows={2} bind:value={draft.assessment} maxlength={500} hint={t('longer.hint')} />{/if}
    {#if id}<Input label={t('edit.reason')} at="/reason" bind:value={draft.reason} maxlength={500} hint={t('reason.hint')} />{/if}
    {#if asking}<Clashes {...asking} />
    {:else if theirs.length}
      <section class="panel"><h2>{t('edit.theirs')}</h2><p>{t('edit.theirs.help')}</p><Differences of={theirs} /></section>
    {/if}
  </Form>
{/if}
