<!-- This node's own log as it stands. It can be read while the node is cut off. -->
<script lang="ts">
  import { onMount } from 'svelte'
  import { session } from '../../account/session.svelte'
  import { answer, api, type Schemas } from '../../lib/api'
  import { moment } from '../../lib/words.svelte'
  import Fault from '../../office/parts/Fault.svelte'
  import Shown from '../../office/parts/Shown.svelte'
  import { Reading } from '../../office/read.svelte'
  import { Sending } from '../../office/send.svelte'
  import { t } from '../../office/words'
  import Note from '../../ui/Note.svelte'
  import Events from './Events.svelte'
  import Verification from './Verification.svelte'

  type Page = Schemas['AuditPage']
  const log = new Reading<Page>(() => answer(api.GET('/v1/audit', { params: { query: { newest: true, limit: 200 } } })))
  const more = new Sending()
  const title = $derived(t('audit.title', { name: session.me?.node_name ?? '' }))
  onMount(() => log.look())

  async function readOlder(from: Page) {
    const query = { newest: true, limit: 500, cursor: from.next! }
    const got = await more.run(query, (_, signal) => answer(api.GET('/v1/audit', { params: { query }, signal })))
    if (got) log.value = { ...got, items: [...from.items, ...got.items] }
  }
</script>

<h2>{title}</h2>
<p class="hint">{t('audit.help')}</p>
<Verification />
<Shown of={log}>
  {#snippet children(page)}
    {#each page.missing ?? [] as gap (gap)}
      {@const facts = { name: gap.name, until: moment(gap.until) }}
      <Note>{gap.since ? t('former.part', { ...facts, since: moment(gap.since) }) : t('former.all', facts)}</Note>
    {/each}
    <Events events={page.items} label={title} />
    {#if page.next}<button type="button" aria-disabled={more.busy} onclick={() => readOlder(page)}>{t('audit.older')}</button>{/if}
    <Fault of={more.problem} />
  {/snippet}
</Shown>
