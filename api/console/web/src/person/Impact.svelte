<script lang="ts">
  import { onMount } from 'svelte'
  import Candidate from '../lead/Candidate.svelte'
  import Condition from '../list/alerts/Condition.svelte'
  import { answer, api, Card, Fault, fields, Form, Input, Note, number, type Schemas, Sending, t, to, word } from '../office/kit'
  import { isSameOwner } from '../office/owner'
  import type Acts from './Acts.svelte'
  import NameAlerts from './NameAlerts.svelte'
  import { often } from './often'
  import { isOwnerUnknown } from './told'

  // The check of one revision. A draft is checked at once; whoever brings a suspended entry back says why.
  let { entry, acts, reread }: { entry: Schemas['Entry']; acts: Acts; reread: () => unknown } = $props()
  const sending = $derived(acts.sending)
  /** For so many milliseconds after the findings, a tap was meant for the button before. */
  const secondTap = 800
  let isUnread = $state(false)
  const looking = new Sending()
  let reason = $state(t('operation.entryImpact'))
  let impact = $state.raw<Schemas['Impact'] | null>(null)

  async function look() {
    const body = { purpose: 'investigation' as const, reason: reason.trim() }
    const got = await looking.run([body, entry.revision], (_, signal) => answer(api.POST('/v1/entries/{entry}/impact', { params: { path: { entry: entry.id } }, body, signal })))
    isUnread = true
    setTimeout(() => (isUnread = false), secondTap)
    if (!got) return
    impact = got
    if (got.revision !== entry.revision) reread()
  }
  onMount(() => {
    if (entry.status === 'draft') void look()
    return () => looking.cancel()
  })
  const isLinked = (id: string) => entry.other_warrants?.some((other) => other.entry_id === id)
  /** A face that many strangers resemble. */
  const common = (i: Schemas['Impact']) => i.alerts_per_day > 3 * i.typical_alerts_per_day
  // What was looked at is the revision of that time.
  const current = $derived(impact?.revision === entry.revision ? impact : null)
  export const showsDuplicates = () => !!current?.duplicates.length
  // A refused reason is to be corrected, and is no ground to go without the check.
  const fails = $derived(!current && !!looking.problem && !fields(looking.problem).some(({ pointer }) => pointer === '/reason'))
</script>

<Card title={t(current ? 'impact.found' : 'operation.entryImpact')}>
  {#if !current}
    <Form sending={looking} go={t('impact.go')} submit={look} label={t('operation.entryImpact')}>
      {#if entry.status !== 'draft'}
        <Input label={t('reason')} at="/reason" bind:value={reason} maxlength={500} hint={t('reason.hint')} />
      {/if}
    </Form>
  {:else}
    {const duplicates = $derived(current.duplicates.filter((id) => !isLinked(id)))}
    {const alike = $derived(current.alike.filter((c) => !isLinked(c.entry_id)))}
    {#if isOwnerUnknown(entry)}<p>{t('person.unknown.help')}</p>
    {:else if current.indistinct}<NameAlerts impact={current} />{:else}<Condition entry={current} />{/if}
    {#if current.faces.length}
      {const expected = $derived(t('impact.alerts', { often: often(current.alerts_per_day), n: number(current.travellers_per_day) }))}
      {#if common(current)}<Note>{expected} {t('impact.common')}</Note>{:else}<p>{expected}</p>{/if}
      {#if !common(current) && current.alerts_per_day >= 1}<p class="hint">{t('impact.shared')}</p>{/if}
    {/if}
    {#if current.population.state === 'replayed' && current.population.all}
      <p>{t('impact.population', { shown: current.population.all.shown, persons: number(current.population.all.persons) })}</p>
    {:else if current.population.state !== 'none' && current.population.state !== 'no_face'}<p class="hint">{word('population', current.population.state, current.population.detail)}</p>{/if}
    {#if duplicates.length}<Note><strong>{t('impact.duplicates', { n: duplicates.length })}</strong></Note>{/if}
    {#if alike.length}
      <h3 class={{ unseen: duplicates.length === alike.length }}>{t('impact.alike', { n: alike.length })}</h3>
      <ol class="cards">
        {#each alike as c (c.entry_id)}
          <li>
            <Candidate candidate={c} />
            <div class="does">
              <a class="button" href={to('entries', c.entry_id)}>{t('entry.open')}</a>
              {#if duplicates.includes(c.entry_id) && c.origin?.country === entry.origin.country}
                <button type="button" onclick={() => acts.ask('link', c.entry_id)}>{t('twice.same')}</button>
              {/if}
              {#if duplicates.includes(c.entry_id) && !entry.other_warrants?.length && isSameOwner(c.origin, entry.origin)}
                <button type="button" onclick={() => acts.ask('merge', c.entry_id)}>{t('merge.into')}</button>
              {/if}
            </div>
          </li>
        {/each}
      </ol>
    {:else if !current.alike.length && !isOwnerUnknown(entry)}<Note tone="good">{t('impact.alone')}</Note>{/if}
  {/if}
  {#if current || fails}
    {#if fails}<p>{t('impact.without')}</p>{/if}
    <div class="does">
      <button type="button" class={{ main: !fails }} disabled={isUnread} aria-disabled={sending.busy}
        onclick={() => acts.become('active', reason.trim())}>
        {sending.busy ? t('verdict.sending') : t('entry.activate')}
      </button>
    </div>
    <Fault of={sending.problem} />
  {/if}
</Card>

<style>
  .cards { grid-template-columns: repeat(auto-fill, minmax(min(22rem, 100%), 1fr)); }
</style>
