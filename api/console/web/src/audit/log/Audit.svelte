<!-- Asks the logs of all nodes who has searched for a person, or what an account has done. -->
<script lang="ts">
  import { tick } from 'svelte'
  import { Card, country, day, Form, Input, Note, Option, type Schemas, t } from '../../office/kit'
  import { spanDays } from './days'
  import Found from './Found.svelte'
  import { clearInquiry, form, trail } from './inquiry.svelte'
  import NodeLog from './NodeLog.svelte'

  let result = $state<HTMLElement>()
  /** The entries of the last name or case, which stay on offer while one of them is read. */
  let offer = $state.raw(trail.found)

  async function search() {
    await trail.search({
      ...spanDays(form.since, form.until), entry: form.entry.trim(), account: form.account.trim().toLowerCase(),
      post: form.post.trim(), reason: form.reason.trim(), names: true,
    })
    offer = trail.found
    await tick()
    result?.focus()
  }

  /** An auditor gets no name, so the end of the id tells two entries of one day apart. */
  function describeEntry({ id, name, case_reference, origin, status, issued }: Schemas['AuditedEntry']) {
    const facts = { day: day(issued), owner: `${country(origin.country)}, ${origin.authority}`, status: t(`status.${status}`) }
    return [name, case_reference, t('trail.entry.is', facts), !name && `№ ${id.slice(-6)}`].filter(Boolean).join(' · ')
  }
</script>

<div class="inquiry">
  <Card title={t('trail.question')}>
    <Form sending={trail.sending} go={t('trail.go')} submit={search} label={t('trail.go')}>
      <Input label={t('trail.entry')} at="/entry" bind:value={form.entry} maxlength={200} spellcheck="false" hint={t('trail.entry.hint')} />
      <Input label={t('reason')} at="/reason" bind:value={form.reason} maxlength={300} hint={t('trail.reason.hint')} />
      <div class="grid">
        <Input label={t('journal.since')} at="/since" type="date" bind:value={form.since} />
        <Input label={t('journal.until')} at="/until" type="date" bind:value={form.until} />
        <Input label={t('edge.account')} at="/account" bind:value={form.account} maxlength={200} autocapitalize="off" />
        <Input label={t('post')} at="/post" bind:value={form.post} maxlength={200} />
      </div>
      {#snippet buttons()}
        {#if trail.found || trail.sending.problem}<button type="button" onclick={clearInquiry}>{t('trail.clear')}</button>{/if}
      {/snippet}
    </Form>
  </Card>
  {#if trail.found && trail.asked}
    {const found = $derived(trail.found)}
    {const asked = $derived(trail.asked)}
    {const entries = $derived((offer ?? found).entries)}
    <section class="panel">
      <h2 tabindex="-1" bind:this={result}>{entries.length === 1 ? describeEntry(entries[0]!) : t('trail.title')}</h2>
      {#if entries.length > 1}
        <p>{t(offer?.more_entries ? 'trail.entry.many' : 'trail.entry.choose', { n: entries.length })}</p>
        <div class="choices">
          {#each new Set(entries.map((entry) => entry.person)) as person (person)}
            {const warrants = $derived(entries.filter((entry) => entry.person === person))}
            <h3>{t('trail.person', { number: person ?? 1, n: warrants.length })}</h3>
            {#each warrants as entry, i (entry.id)}
              <Option title={warrants.length > 1 ? t('trail.warrant', { n: i + 1 }) : t('entry.title')} note={describeEntry(entry)}
                chosen={entry.id === asked.entry} choose={() => trail.search({ ...asked, entry: entry.id })} />
            {/each}
          {/each}
        </div>
      {/if}
      {#if found.nodes.length || found.gaps.length}<Found {trail} {found} />
      {:else if !entries.length}<Note role="alert">{t('trail.entry.none')}</Note>{/if}
    </section>
  {:else if !trail.sending.busy && !trail.sending.problem}<NodeLog />{/if}
</div>

<style>
  .grid { --column: 8rem; }
  .choices { max-height: 60vh; padding: .3rem; overflow-y: auto; }
  @media (min-width: 75rem) {
    .inquiry { display: grid; grid-template-columns: 22rem minmax(0, 1fr); gap: var(--pad); align-items: start; --room: 60vh; }
  }
</style>
