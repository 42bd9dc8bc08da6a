<script lang="ts">
  import { answer, api, type Schemas } from '../../lib/api'
  import Problem from '../../ui/Problem.svelte'
  import { save } from '../audit/save'
  import { Sending } from '../send.svelte'
  import { t } from '../words'
  import { t as own } from './words'

  // Downloads the courier's file for a partner, and says what it holds.
  let { country }: { country: string } = $props()
  const sending = new Sending()
  const wholeCaseVersion = 5
  let contents = $state.raw<Schemas['CourierContents'] | null>(null)

  async function download() {
    contents = null
    const got = await sending.run(country, async () => {
      // A file with many photos may take longer than the timeout of a write.
      const call = api.GET('/v1/partners/{country}/feed', { params: { path: { country } }, parseAs: 'blob' })
      return { file: await answer(call), told: (await call).response.headers.get('X-Vigie-Contents') }
    })
    if (!got) return
    save(got.file, `${country}-${new Date().toISOString().slice(0, 10)}.feed`)
    if (got.told) contents = JSON.parse(got.told) as Schemas['CourierContents']
  }
</script>

<button type="button" disabled={sending.busy} onclick={download}>{t('courier.write')}</button>
{#if sending.problem}<Problem of={sending.problem} />{/if}
<div role="status">
  {#if contents}
    <p class="fine">✓ {own('export.holds', contents)}</p>
    {#if contents.left_out}<p class="problem">▲ {own('export.left_out', contents)}</p>{/if}
    {#if contents.body_version < wholeCaseVersion}<p class="problem">▲ {own('export.old')}</p>{/if}
  {/if}
</div>
