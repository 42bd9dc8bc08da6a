<script lang="ts">
  import { answer, api, type Schemas } from '../lib/api'
  import { country } from '../lib/words.svelte'
  import Cost from '../office/Cost.svelte'
  import Ask from '../office/parts/Ask.svelte'
  import { Sending } from '../office/send.svelte'
  import { t } from '../office/words'

  /** What can be done with one partner. */
  type Props = { partner: Schemas['Partner']; changed: () => Promise<void>; keptList: (country: string) => void }
  let { partner: p, changed, keptList }: Props = $props()
  let step = $state<'rotate' | 'remove' | null>(null)
  const sending = new Sending()

  async function act() {
    const got = await sending.run([step, p.country], async (key, signal) => {
      const params = { path: { country: p.country }, header: { 'Idempotency-Key': key } }
      return step === 'rotate' ? answer(api.POST('/v1/partners/{country}/rotate', { params, signal })) : answer(api.DELETE('/v1/partners/{country}', { params, signal }))
    })
    if (got && 'not_taken_back' in got && got.not_taken_back) keptList(p.country)
    if (got) void changed()
    return !!got
  }
</script>

{#each ['rotate', 'remove'] as const as one (one)}
  <button type="button" class="quiet" aria-label={t(`partner.${one}.of`, { name: country(p.country) })}
    onclick={() => (step = one)}>{t(`partner.${one}`)}</button>
{/each}
{#if step}
  <Ask title={t(`partner.${step}.of`, { name: country(p.country) })} go={t(`partner.${step}`)} {sending} submit={act} close={() => (step = null)}>
    {#if step === 'remove'}
      <Cost change={{ remove_partner: p.country }} />
    {/if}
    <p>{t(`partner.${step}.help`, { n: p.sending?.records ?? 0 })}</p>
  </Ask>
{/if}
