<script lang="ts">
  import { jpeg, longest, photoTypes, quality, unlabelled } from '../../camera/photo'
  import { t as common } from '../../lib/words.svelte'
  import { answer, api, Form, Input, number, type Schemas, Sending, session, t, Table, to } from '../../office/kit'

  /** Searches a face again among those that the list held at the time of an event. */
  let { event: e, leave }: { event: Schemas['AuditEvent']; leave: () => void } = $props()
  const sending = new Sending()
  let photo = $state.raw<Blob | null>(null)
  let picks = 0
  let reason = $state('')
  let found = $state.raw<Schemas['Replay'] | null>(null)

  async function pick(ev: Event & { currentTarget: HTMLInputElement }) {
    sending.cancel() // its answer would stand below another photo
    const file = ev.currentTarget.files?.[0]
    // A file that the browser can't decode goes as it is, since the node may read it.
    photo = file ? await jpeg(file, longest, quality).then(({ bytes }) => bytes, () => unlabelled(file)) : null
    picks++
    found = null
  }
  async function replay() {
    const form = new FormData()
    const probe = { as_of_index: e.index, purpose: 'investigation', reason: reason.trim(), ...(e.threshold !== undefined && { min_score: e.threshold }), ...(e.second_threshold !== undefined && { second_min_score: e.second_threshold }) }
    form.append('probe', new Blob([JSON.stringify(probe)], { type: 'application/json' }))
    if (photo) form.append('live_photo', photo)
    found = (await sending.run([probe, picks], (_, signal) => answer(api.POST('/v1/audit/replays', { body: form as never, bodySerializer: (f) => f as unknown as FormData, signal })))) ?? null
  }
</script>

<details>
  <summary>{t('replay.title')}</summary>
  <p>{t('replay.help')}</p>
  <Form {sending} go={t('replay.go')} submit={replay} label={t('replay.title')}>
    <label class="button"><input type="file" class="unseen" accept={photoTypes} onchange={pick} />{photo ? t('replay.other') : common('photo.upload')}</label>
    <Input label={t('reason')} at="/reason" bind:value={reason} maxlength={500} hint={t('reason.hint')} />
  </Form>
  {#if found}
    <p role="status">{common('lead.notice')}</p>
    <Table label={t('replay.title')} heads={[t('column.number'), t('entry.title'), t('column.status')]} rows={found.candidates} key={(c) => c.rank} none={t('replay.none', { n: number(found.as_of_index) })}>
      {#snippet row(c)}
        <th scope="row">{c.rank}</th>
        <td>{#if session.may('entries.read')}<a class="back" href={to('entries', c.entry_id)} onclick={leave}>{c.entry_id}</a>{:else}{c.entry_id}{/if}</td>
        <td>{t(`status.${c.status}`)}</td>
      {/snippet}
    </Table>
  {/if}
</details>
