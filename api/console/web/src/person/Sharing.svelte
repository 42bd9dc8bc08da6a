<!-- Which partners and posts have a warrant, and what others would see of it. -->
<script lang="ts">
  import { answer, api, Card, country, moment, Reading, Row, type Schemas, session, Shown, t } from '../office/kit'
  import Preview from '../feed/Preview.svelte'
  import NoPartner from './NoPartner.svelte'

  let { entry }: { entry: Schemas['Entry'] } = $props()
  const holders = new Reading((consistency) =>
    answer(api.GET('/v1/entries/{entry}/holders', { params: { path: { entry: entry.id }, query: { consistency } } })))
  $effect(() => {
    void entry.revision
    void holders.look()
  })
</script>

<Card title={t('holders.title')}>
  <Shown of={holders}>
    {#snippet children({ items, edge_posts: posts = [] })}
      <ul class="rows">
        {#each items as { partner, state, revision, told_at: at } (partner)}
          <Row tone={state === 'may_hold' ? 'warn' : 'good'} title={country(partner)}
            note={t(`holders.${state}`, { revision, at: moment(at) })} />
        {:else}<Row tone="plain" title={t('holders.none')} />{/each}
        {#each ['may_hold', 'not_shown', 'holds'] as const as state (state)}
          {const note = $derived(posts.filter((post) => post.state === state).map((post) => post.name).join(', '))}
          {#if note}<Row tone={state === 'holds' ? 'good' : 'warn'} title={t(`holders.posts.${state}`)} {note} />{/if}
        {/each}
      </ul>
      <NoPartner codes={entry.releasable_to?.filter((code) => !items.some(({ partner }) => partner === code)) ?? []} />
    {/snippet}
  </Shown>
</Card>
{#if session.may('cluster.manage')}<Preview {entry} />{/if}
