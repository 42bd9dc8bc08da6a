<script lang="ts">
  import { tick } from 'svelte'
  import type { Schemas } from '../../lib/api'
  import { country } from '../../lib/words.svelte'
  import Form from '../../office/parts/Form.svelte'
  import Input from '../../office/parts/Input.svelte'
  import { day, t } from '../../office/words'
  import { to } from '../../shell/route.svelte'
  import Note from '../../ui/Note.svelte'
  import { spanDays } from './days'
  import Found from './Found.svelte'
  import { clearInquiry, form, trail } from './inquiry.svelte'
  import NodeLog from './NodeLog.svelte'

  let heading = $state<HTMLElement>()
  /** The entries of the last name or case, which stay on offer while one of them is read. */
  let offer = $state.raw(trail.found)

  async function search() {
    await trail.search({
      ...spanDays(form.since, form.until), entry: form.entry.trim(), account: form.account.trim().toLowerCase(),
      post: form.post.trim(), reason: form.reason.trim(),
    })
    offer = trail.found
    await tick()
    heading?.focus({ preventScroll: true })
    heading?.scrollIntoView()
  }

  function describeEntry({ id, origin, status, issued }: Schemas['AuditedEntry']) {
    const owner = `${country(origin.country)}, ${origin.authority}`
    return t('trail.entry.is', { id: id.slice(-6), day: day(issued), owner, status: t(`status.${status}`) })
  }
</script>

<header class="top">
  <h1>{t('nav.log')}</h1>
  <div class="does">
    <a class="back" href={to('log', 'erasures')}>{t('erasures.title')}</a>
    <a class="back" href={to('log', 'journal')}>{t('journal.title')}</a>
  </div>
</header>
<section class="panel">
  <Form sending={trail.sending} go={t('trail.go')} submit={search} label={t('trail.go')}>
    <div class="halves">
      <Input label={t('trail.entry')} at="/entry" bind:value={form.entry} maxlength={200} spellcheck="false"
        hint={t('trail.entry.hint')} />
      <Input label={t('reason')} at="/reason" bind:value={form.reason} maxlength={300} hint={t('trail.reason.hint')} />
    </div>
    <div class="grid">
      <Input label={t('account.login')} at="/account" bind:value={form.account} maxlength={200} autocapitalize="off" spellcheck="false" />
      <Input label={t('journal.post')} at="/post" bind:value={form.post} maxlength={200} />
      <Input label={t('journal.since')} at="/since" type="date" bind:value={form.since} />
      <Input label={t('journal.until')} at="/until" type="date" bind:value={form.until} />
    </div>
    {#snippet buttons()}
      {#if trail.found || trail.sending.problem}<button type="button" onclick={clearInquiry}>{t('trail.clear')}</button>{/if}
    {/snippet}
  </Form>
</section>
{#if trail.found && trail.asked}
  {@const { found, asked } = trail}
  {@const entries = (offer ?? found).entries}
  <h2 tabindex="-1" bind:this={heading}>{t('trail.title')}</h2>
  {#if entries.length > 1}
    <p>{t(offer?.more_entries ? 'trail.entry.many' : 'trail.entry.choose', { n: entries.length })}</p>
    <div class="does">
      {#each entries as entry (entry.id)}
        {@const isChosen = entry.id === asked.entry}
        <button type="button" class:main={isChosen} aria-pressed={isChosen} onclick={() => trail.search({ ...asked, entry: entry.id })}>
          {describeEntry(entry)}
        </button>
      {/each}
    </div>
  {:else if entries[0]}
    <p>{describeEntry(entries[0])}</p>
  {/if}
  {#if found.nodes.length || found.gaps.length}<Found {trail} {found} />
  {:else if !entries.length}<Note role="alert">{t('trail.entry.none')}</Note>{/if}
{:else if !trail.sending.busy && !trail.sending.problem}
  <NodeLog />
{/if}

<style>
  h2 { scroll-margin-top: 5.5rem; outline: 0; }
  button { max-width: 100%; }
  header .does { gap: 0 1.2rem; }
</style>
