<script lang="ts">
  import {
    answer, api, Ask, Card, Input, moment, type Schemas, Sending, session, Shown, startReading, t, Table, Tag, who, wordReason,
  } from '../../office/kit'
  import { confirmCost } from '../../office/cost'
  import { oneIn } from './det'

  /** How freely faces are searched; beyond the floor, two administrators decide. */
  let { changed }: { changed: () => void } = $props()
  const rules = startReading<Schemas['SearchRules']>(() => answer(api.GET('/v1/search-rules')))
  const sending = new Sending()
  let asking = $state<Schemas['SearchRules'] | null>(null)
  let reviewing = $state<Schemas['RuleChange'] | null>(null)
  let every = $state('')
  let minors = $state('')
  let accept = $state(false)
  const mayDecide = session.may('calibration.decide')

  const one = (share: number) => oneIn(share, t('rules.never'))
  const share = (n: string) => (Number(n) > 0 ? 1 / Number(n) : 0)
  const text = (s: number) => (s > 0 ? String(Math.round(1 / s)) : '')
  function begin(r: Schemas['SearchRules']) {
    every = text(r.target_fpir)
    minors = text(r.minors_fpir)
    asking = r
  }
  async function decide(what: unknown, send: (signal: AbortSignal) => Promise<unknown>) {
    if (!(await sending.run(what, (_, signal) => send(signal)))) return false
    void rules.look()
    changed()
    return true
  }
  async function propose(reason: string) {
    // What was left alone stays to the last bit.
    const keep = (n: string, of: number) => (n.trim() === text(of) ? of : share(n))
    const limits = { target_fpir: keep(every, asking!.target_fpir), minors_fpir: keep(minors, asking!.minors_fpir) }
    const body = { ...limits, reason }
    if (!(await confirmCost({ search_rules: limits }))) return false
    return decide(body, (signal) => answer(api.POST('/v1/search-rules', { body, signal })))
  }
  async function review(reason: string) {
    const request = { params: { path: { change: reviewing!.number } }, body: { accept, reason } }
    if (accept && !(await confirmCost({ accept_rules: reviewing!.number }))) return false
    return decide(request, (signal) => answer(api.POST('/v1/search-rules/{change}/review', { ...request, signal })))
  }
</script>

<Shown of={rules}>
  {#snippet children(r)}
    <Card title={t('rules.title')}>
      {#snippet aside()}{#if mayDecide}<button type="button" onclick={() => begin(r)}>{t('rules.change')}</button>{/if}{/snippet}
      <p>{t('rules.point', { one: one(r.target_fpir), minors: one(r.minors_fpir), node: one(r.node_fpir) })}</p>
      <p class="hint">{t('rules.help', { floor: one(r.floor_fpir) })}</p>
      <Table label={t('rules.history')} rows={r.history} key={(c) => c.number} none={t('rules.none')}
        heads={[t('audit.time'), t('rules.travellers'), t('rules.minors'), t('reason'), t('column.status')]}>
        {#snippet row(c)}
          <th scope="row">{moment(c.proposed_at)}</th>
          <td>{one(c.target_fpir)}</td>
          <td>{one(c.minors_fpir)}</td>
          <td><bdi>{wordReason(c.reason)}</bdi> <span class="note">{who(c.proposed_by)}</span></td>
          <td>
            <Tag tone={c.status === 'proposed' ? 'warn' : 'calm'}>{t(`family.${c.status}`)}</Tag>
            {#if c.status === 'proposed' && mayDecide}
              <button type="button" class="quiet" onclick={() => ([accept, reviewing] = [false, c])}>{t('family.review')}</button>
            {/if}
          </td>
        {/snippet}
      </Table>
    </Card>
  {/snippet}
</Shown>
{#if asking}
  <Ask title={t('rules.change')} go={t('save')} {sending} submit={propose}
    close={() => (asking = null)} reason={t('reason')} hint={t('reason.hint')}>
    <Input label={t('rules.every')} at="/target_fpir" bind:value={every} inputmode="numeric" hint={t('rules.every.hint')} />
    <Input label={t('rules.every.minors')} at="/minors_fpir" bind:value={minors} inputmode="numeric" hint={t('rules.minors.hint')} />
  </Ask>
{:else if reviewing}
  <Ask title={t('family.review')} go={t(accept ? 'accept' : 'family.refuse')} {sending} submit={review}
    close={() => (reviewing = null)} reason={t('reason')} hint={t('reason.hint')}>
    <p>{t('rules.proposed', { one: one(reviewing.target_fpir), minors: one(reviewing.minors_fpir) })} <bdi>{reviewing.reason}</bdi></p>
    <label class="check"><input type="checkbox" bind:checked={accept} /> {t('rules.agree')}</label>
  </Ask>
{/if}
