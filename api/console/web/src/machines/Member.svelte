<script lang="ts">
  import { answer, api, type Schemas } from '../lib/api'
  import Cost from '../office/Cost.svelte'
  import Ask from '../office/parts/Ask.svelte'
  import { Sending } from '../office/send.svelte'
  import { t } from '../office/words'
  import { readErasure, type Removal } from './removal'

  /** What can be done with one node. */
  type Props = { m: Schemas['Member']; leads: boolean; changed: () => Promise<void>; removed: (removal: Removal) => void }
  let { m, leads, changed, removed }: Props = $props()
  type Step = 'lead' | 'promote' | 'remove'
  let step = $state<Step | null>(null)
  const sending = new Sending()
  const path = $derived({ member: m.id })

  const calls: Record<Step, (signal: AbortSignal) => Promise<unknown>> = {
    lead: (signal) => answer(api.POST('/v1/cluster/transfer', { params: { query: { to: m.id } }, signal })),
    promote: (signal) => answer(api.POST('/v1/cluster/members/{member}/promote', { params: { path }, signal })),
    remove,
  }
  async function remove(signal: AbortSignal) {
    const name = m.name // The row may be gone by the time of the answer.
    const call = api.DELETE('/v1/cluster/members/{member}', { params: { path }, signal })
    await answer(call)
    removed({ name, erasure: readErasure((await call).response) })
  }
  async function act() {
    const got = await sending.run([step, m.id], async (_, signal) => (await calls[step!](signal)) ?? true)
    if (got) void changed()
    return !!got
  }
  const steps = $derived<Step[]>([...(m.voting && !leads ? ['lead' as const] : []), ...(m.role === 'nonvoter' ? ['promote' as const] : []), 'remove'])
</script>

{#each steps as one (one)}
  <button type="button" class="quiet" aria-label={t(`node.${one}.of`, { name: m.name })} onclick={() => (step = one)}>{t(`node.${one}`)}</button>
{/each}
{#if step}
  <Ask title={t(`node.${step}.of`, { name: m.name })} go={t(`node.${step}`)} {sending} submit={act} close={() => (step = null)}>
    {#if step === 'remove'}<Cost change={{ remove_member: m.id }} />{/if}
    <p>{t(`node.${step}.help`)}</p>
  </Ask>
{/if}
