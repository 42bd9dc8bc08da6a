<script lang="ts">
  import { onMount } from 'svelte'
  import { session } from '../../account/session.svelte'
  import { answer, api, type Schemas } from '../../lib/api'
  import { moment } from '../../lib/words.svelte'
  import { confirmCost } from '../../office/cost'
  import Ask from '../../office/parts/Ask.svelte'
  import Input from '../../office/parts/Input.svelte'
  import Shown from '../../office/parts/Shown.svelte'
  import Table from '../../office/parts/Table.svelte'
  import { who } from '../../office/people.svelte'
  import { Reading } from '../../office/read.svelte'
  import { Sending } from '../../office/send.svelte'
  import { number, t } from '../../office/words'

  /** How freely faces are searched; beyond the floor, two administrators decide. */
  let { changed }: { changed: () => void } = $props()
  const rules = new Reading<Schemas['SearchRules']>(() => answer(api.GET('/v1/search-rules')))
  const sending = new Sending()
  let asking = $state<Schemas['SearchRules'] | null>(null)
  let reviewing = $state<Schemas['RuleChange'] | null>(null)
  let every = $state('')
  let minors = $state('')
  let accept = $state(false)
  onMount(() => rules.look())

  /** A share as one traveller in so many; none for 0. */
  const one = (share: number) => (share > 0 ? t('figures.onein', { n: number(Math.round(1 / share)) }) : t('rules.never'))
  const share = (n: string) => (Number(n) > 0 ? 1 / Number(n) : 0)
  const text = (s: number) => (s > 0 ? String(Math.round(1 / s)) : '')
  function begin(r: Schemas['SearchRules']) {
    every = text(r.target_fpir)
    minors = text(r.minors_fpir)
    asking = r
  }
  async function propose(reason: string) {
    const was = asking!
    // What was left alone stays to the last bit.
    const keep = (n: string, of: number) => (n.trim() === text(of) ? of : share(n))
    const body = { target_fpir: keep(every, was.target_fpir), minors_fpir: keep(minors, was.minors_fpir), reason }
    if (!(await confirmCost({ search_rules: { target_fpir: body.target_fpir, minors_fpir: body.minors_fpir } }))) return false
    const got = await sending.run(body, (_, signal) => answer(api.POST('/v1/search-rules', { body, signal })))
    if (got) {
      void rules.look()
      changed()
    }
    return !!got
  }
  async function review(reason: string) {
    const change = reviewing!.number
    const body = { accept, reason }
    if (accept && !(await confirmCost({ accept_rules: change }))) return false
    const got = await sending.run([change, body], (_, signal) => answer(api.POST('/v1/search-rules/{change}/review', { params: { path: { change } }, body, signal })))
    if (got) {
      void rules.look()
      changed()
    }
    return !!got
  }
</script>

<h2>{t('rules.title')}</h2>
<Shown of={rules}>
  {#snippet children(r)}
    <section class="panel">
      <p>{t('rules.point', { one: one(r.target_fpir), minors: one(r.minors_fpir), node: one(r.node_fpir) })}</p>
      <p class="hint">{t('rules.help', { floor: one(r.floor_fpir) })}</p>
      {#if session.may('calibration.decide')}<button type="button" onclick={() => begin(r)}>{t('rules.change')}</button>{/if}
    </section>
    <Table label={t('rules.title')} heads={[t('audit.time'), t('rules.travellers'), t('rules.minors'), t('audit.who'), t('reason'), t('entry.status'), t('actions')]} rows={r.history} key={(c) => c.number} none={t('rules.none')}>
      {#snippet row(c)}
        <th scope="row">{moment(c.proposed_at)}</th>
        <td>{one(c.target_fpir)}</td>
        <td>{one(c.minors_fpir)}</td>
        <td>{who(c.proposed_by)}</td>
        <td><bdi>{c.reason}</bdi></td>
        <td><span class="tag" class:draft={c.status === 'proposed'}>{t(`family.${c.status}`)}</span></td>
        <td class="act">{#if c.status === 'proposed' && session.may('calibration.decide')}<button type="button" class="quiet" onclick={() => ((accept = false), (reviewing = c))}>{t('family.review')}</button>{/if}</td>
      {/snippet}
    </Table>
  {/snippet}
</Shown>
{#if asking}
  <Ask title={t('rules.change')} go={t('edit.save')} {sending} submit={propose} close={() => (asking = null)} reason={t('reason')} hint={t('reason.hint')}>
    <Input label={t('rules.every')} at="/target_fpir" bind:value={every} inputmode="numeric" hint={t('rules.every.hint')} />
    <Input label={t('rules.every.minors')} at="/minors_fpir" bind:value={minors} inputmode="numeric" hint={t('rules.minors.hint')} />
  </Ask>
{:else if reviewing}
  <Ask title={t('family.review')} go={t(accept ? 'family.accept' : 'family.refuse')} {sending} submit={review} close={() => (reviewing = null)} reason={t('reason')} hint={t('reason.hint')}>
    <p>{t('rules.proposed', { one: one(reviewing.target_fpir), minors: one(reviewing.minors_fpir) })} <bdi>{reviewing.reason}</bdi></p>
    <label class="check"><input type="checkbox" bind:checked={accept} /> {t('rules.agree')}</label>
  </Ask>
{/if}
