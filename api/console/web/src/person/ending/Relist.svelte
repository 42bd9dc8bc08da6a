<script lang="ts">
  import { untrack } from 'svelte'
  import { proposeDates } from '../../list/review/due'
  import { answer, api, Ask, Input, type Schemas, Sending, t } from '../../office/kit'
  import { instant, through } from '../form/draft.svelte'

  // Lists the person of an ended entry again, or takes a merge back. done gets the entry that is listed.
  type Props = { entry: Schemas['Entry']; done: (written: Schemas['EntryWritten']) => void; close: () => void }
  let { entry, done, close }: Props = $props()
  const act = $derived(entry.merged_into ? 'unmerge' : 'relist')
  const sending = new Sending()
  const keepDates = () => ({ review: entry.review_by.slice(0, 10), end: entry.expires_at.slice(0, 10) })
  const dates = $state(untrack(() => (entry.status === 'expired' ? proposeDates(entry) : keepDates())))

  async function relist(reason: string) {
    const body = { reason, review_by: instant(dates.review, entry.review_by), expires_at: through(dates.end, entry.expires_at) }
    const written = await sending.run(body, (key, signal) => answer(api.POST('/v1/entries/{entry}/relist', {
      params: { path: { entry: entry.id }, header: { 'Idempotency-Key': key } }, body, signal,
    })))
    if (written) done(written)
    return !!written
  }
</script>

<Ask title={t(`${act}.title`)} go={t(`${act}.go`)} {sending} submit={relist} {close} reason={t('reason')} hint={t('reason.hint')}>
  <p><strong><bdi>{entry.names[0]?.full}</bdi></strong></p>
  <p>{t(`${act}.help`)}</p>
  <div class="grid">
    <Input label={t('due.review')} at="/review_by" type="date" bind:value={dates.review} />
    <Input label={t('due.end')} at="/expires_at" type="date" bind:value={dates.end} />
  </div>
</Ask>
