<!-- This node's own log as it stands. It can be read while the node is cut off. -->
<script lang="ts">
  import { answer, api, Card, moment, Note, session, t } from '../../office/kit'
  import Events from './Events.svelte'
  import Paged from './Paged.svelte'

  const read = (cursor?: string) => answer(api.GET('/v1/audit', { params: { query: { newest: true, names: true, limit: 500, cursor } } }))
</script>

<Card title={t('audit.title', { name: session.me?.node_name ?? '' })}>
  <Paged {read}>
    {#snippet children(page)}
      {#each page.missing ?? [] as gap (gap)}
        {const facts = $derived({ name: gap.name, until: moment(gap.until) })}
        <Note>{gap.since ? t('former.part', { ...facts, since: moment(gap.since) }) : t('former.all', facts)}</Note>
      {/each}
      <Events events={page.items} kind="acts" />
    {/snippet}
  </Paged>
</Card>
