<script lang="ts">
  import { answer, api, Note, Problem, Progress, Row, type Schemas, Sending, t } from '../office/kit'
  import { save } from '../audit/log/save'

  // Downloads the courier's file for a partner, and says what it holds.
  let { country }: { country: string } = $props()
  const sending = new Sending()
  let contents = $state.raw<Schemas['CourierContents'] | null>(null)

  async function download() {
    contents = null
    const got = await sending.run(country, async (_, __, untimed) => {
      const call = api.GET('/v1/partners/{country}/feed', { params: { path: { country } }, parseAs: 'blob', signal: untimed })
      return { file: await answer(call), told: (await call).response.headers.get('X-Vigie-Contents') }
    })
    if (!got) return
    save(got.file, `${country}-${new Date().toISOString().slice(0, 10)}.feed`)
    if (got.told) contents = JSON.parse(got.told) as Schemas['CourierContents']
  }
</script>

<Row title={t('courier.write')} note={t('courier.help')}>
  <button type="button" disabled={sending.busy} onclick={download}>{t('courier.write')}</button>
  <div role="status" style:flex-basis="100%">
    {#if sending.busy}<Progress text={t('courier.write')} stop={() => sending.cancel()} />{/if}
    <Problem of={sending.problem} />
    {#if contents}
      <Note tone="good">{t('export.holds', contents)}</Note>
      {#if contents.left_out}<Note>{t('export.left_out', contents)}</Note>{/if}
    {/if}
  </div>
</Row>
