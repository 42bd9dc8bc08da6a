<!-- Lists that travel as files, where there is no link between two countries. -->
<script lang="ts">
  import { base64 } from '../camera/photo'
  import { Act, answer, api, Ask, Card, country, Note, number, Progress, Row, type Schemas, Sending, t } from '../office/kit'
  import { servedVersion } from '../person/stops'
  import { splitFile } from './container'
  import Export from './Export.svelte'

  let { partner, done }: { partner: Schemas['Partner']; done: () => unknown } = $props()
  const name = $derived(country(partner.country))
  const path = $derived({ country: partner.country })
  const sending = new Sending()
  let isAsking = $state(false)
  let file = $state.raw<File | null>(null)
  let taken = $state('')
  let isDamaged = $state(false)
  let sent = $state({ done: 0, total: 0 })

  async function take() {
    if (!file) return false
    const pieces = await splitFile(file)
    taken = ''
    isDamaged = !pieces
    if (!pieces) return false
    let entries = 0
    for (const [i, piece] of pieces.entries()) {
      sent = { done: i, total: pieces.length }
      const got = await sending.run([path, i], async (_, signal) =>
        answer(api.POST('/v1/partners/{country}/files', { params: { path }, body: { file: await base64({ bytes: piece }) }, signal })))
      if (!got) return false
      entries = got.entries
    }
    taken = t('courier.taken', { name, n: number(entries) })
    file = null
    sent.total = 0
    done()
    return true
  }
</script>

<Card title={t('courier.title')}>
  <ul class="rows">
    <Export country={partner.country} />
    <Row title={t('courier.from', { name })}><button type="button" onclick={() => (isAsking = true)}>{t('courier.read')}</button></Row>
    {#if partner.sending && (partner.sending.body_version ?? 0) < servedVersion}
      <Act look="row" label={t('courier.fields')} help={t('courier.fields.help')} {done} send={({ header, signal }) =>
        answer(api.PUT('/v1/partners/{country}/body-version', { params: { path, header }, body: { version: servedVersion }, signal }))} />
    {/if}
  </ul>
  {#if taken}<Note tone="good" role="status">{taken}</Note>{/if}
</Card>
{#if isAsking}
  <Ask title={t('courier.from', { name })} go={t('courier.read')} {sending} submit={take} close={() => (isAsking = false)}>
    <label class="button">
      <input type="file" class="unseen" onchange={(e) => (file = e.currentTarget.files?.[0] ?? null)} />{file?.name ?? t('file.choose')}
    </label>
    {#if sending.busy}<Progress text="{sent.done} / {sent.total}" {...sent} stop={() => sending.cancel()} />
    {:else if sent.total && !sending.problem}<Note>{t('run.partly')}</Note>{/if}
    {#if isDamaged}<Note role="alert">{t('import.damaged')}</Note>{/if}
  </Ask>
{/if}
