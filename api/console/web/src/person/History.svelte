<script lang="ts">
  import {
    answer, api, Card, Differences, Fault, knowPeople, listed, moment, Reading, type Schemas, Sending, Shown, t, who, word, wordReason,
  } from '../office/kit'
  import { differences, type Said } from './told'

  /** Who changed an entry, why, and from what to what. It is read anew after a change. */
  let { id, revision }: { id: string; revision: number } = $props()
  type Page = Schemas['EntryChangeList']
  const path = $derived({ entry: id })
  const changes = new Reading<Page>((consistency) => answer(api.GET('/v1/entries/{entry}/changes', { params: { path, query: { consistency, limit: 50 } } })))
  const more = new Sending()
  $effect(() => {
    void revision
    void knowPeople()
    void changes.look()
  })
  async function further(from: Page) {
    const query = { limit: 50, cursor: from.next! }
    const got = await more.run(query, (_, signal) => answer(api.GET('/v1/entries/{entry}/changes', { params: { path, query }, signal })))
    if (got) changes.value = { ...got, items: [...from.items, ...got.items] }
  }
  type Change = Schemas['EntryChange']
  /** A person who was listed again has one history. */
  const listChanges = ({ items, other_listings }: Page): Change[] =>
    other_listings ? [...items, ...other_listings].sort((a, b) => Date.parse(b.at) - Date.parse(a.at)) : items
  const side = (c: Change, which: 'before' | 'after') => Object.fromEntries(c.fields.map((f) => [f.field, f[which]])) as unknown as Said
  const nameKind = (kind: unknown) => (kind ? [{ text: t(`end.${kind as Schemas['EndKind']}`) }] : [])
  const describeEnding = (c: Change) => c.fields.filter((f) => f.field === 'end_kind')
    .map((f) => ({ key: f.field, label: t('end.kind'), before: nameKind(f.before), lines: nameKind(f.after) }))
  const told = (c: Change) => [...differences(side(c, 'before'), side(c, 'after')), ...describeEnding(c)]
</script>

<Card title={t('history.title')}>
  <Shown of={changes}>
    {#snippet children(page)}
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <ol tabindex="0">
        {#each listChanges(page) as c (`${c.entry_id}/${c.revision}`)}
          {const different = $derived(told(c))}
          <li>
            <p><strong>{t(`change.${c.operation}`)}</strong> · {moment(c.at)} · <bdi>{c.by_login ?? who(c.by)}</bdi></p>
            {#if c.reason}<p>{t('history.reason')} <bdi>{wordReason(c.reason)}</bdi></p>{/if}
            {#if different.length}<Differences of={different} />
            {:else if c.fields.length}<p class="note">{listed(c.fields.map((f) => word('column', f.field)))}</p>{/if}
          </li>
        {:else}<li>{t('history.none')}</li>{/each}
      </ol>
      {#if page.next}<button type="button" aria-disabled={more.busy} onclick={() => further(page)}>{t('history.older')}</button>{/if}
      <Fault of={more.problem} />
    {/snippet}
  </Shown>
</Card>

<style>
  ol { padding: 0; list-style: none; }
  @media screen { ol { max-height: 150vh; overflow-y: auto; } }
  li { padding: var(--gap) 0; border-top: 1px solid var(--rule); }
</style>
