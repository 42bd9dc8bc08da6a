<script lang="ts">
  import { answer, api } from '../lib/api'
  import { country as nameCountry } from '../lib/words.svelte'
  import Ask from '../office/parts/Ask.svelte'
  import { Sending } from '../office/send.svelte'
  import { t } from '../office/words'
  import Note from '../ui/Note.svelte'
  import Export from './Export.svelte'

  // A removed partner that has not confirmed the withdrawal of this country's list.
  let { country, changed }: { country: string; changed: () => Promise<void> } = $props()
  const sending = new Sending()
  let isAsking = $state(false)

  async function forget() {
    const got = await sending.run(country, (key, signal) => {
      const params = { path: { country }, query: { forget: true }, header: { 'Idempotency-Key': key } }
      return answer(api.DELETE('/v1/partners/{country}', { params, signal }))
    })
    void changed()
    return !!got
  }
</script>

<section class="panel">
  <Note>{t('former.lacks', { name: nameCountry(country) })}</Note>
  <div>
    <button type="button" class="quiet" onclick={() => (isAsking = true)}>{t('former.forget')}</button>
    <Export {country} />
  </div>
</section>
{#if isAsking}
  <Ask title={nameCountry(country)} go={t('former.forget')} {sending} submit={forget} close={() => (isAsking = false)}>
    <p>{t('former.forget.help')}</p>
  </Ask>
{/if}
