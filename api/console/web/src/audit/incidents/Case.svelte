<script lang="ts">
  import { onMount, untrack } from 'svelte'
  import Candidate from '../../lead/Candidate.svelte'
  import { date, moment, t as common } from '../../lib/words.svelte'
  import { answer, api, Fault, Form, Input, keepTyped, type Schemas, Sending, t, Tag } from '../../office/kit'

  /** One incident or request: what was done, and what comes next. */
  type Props = { one: Schemas['Case']; write: boolean; changed: () => Promise<void>; close: () => void }
  let { one: c, write, changed, close }: Props = $props()
  const sending = new Sending()
  const looking = new Sending()
  let dialog: HTMLDialogElement
  onMount(() => void (dialog.isConnected && dialog.showModal()))
  const incident = $derived(c.kind === 'incident')
  const acts = $derived<Schemas['CaseAct'][]>(incident ? ['note', 'measure', 'notified', 'harmless', 'subjects_told', 'closed'] : ['note', 'answered', 'extended', 'closed'])
  let act = $state('note')
  const typed = keepTyped(untrack(() => `step/${c.id}`), () => ({ text: '' }))
  let reply = $state('restricted')
  let isMarked = $state(false)
  const canTakeBack = $derived(['notified', 'harmless', 'answered'].includes(act) && c.steps.some((s) => s.act === act))
  const inError = $derived(canTakeBack && isMarked)
  let due = $state('')
  let lead = $state.raw<Schemas['Lead'] | null>(null)

  async function add() {
    const body = {
      act: act as Schemas['CaseAct'], text: typed.text.trim(), in_error: inError || undefined,
      ...(act === 'answered' && !inError && { reply: reply as Schemas['CaseReply'] }),
      ...(act === 'extended' && { due: `${due}T00:00:00Z` }),
    }
    const got = await sending.run([c.id, body], (key, signal) => {
      const about = { params: { path: { case: c.id }, header: { 'Idempotency-Key': key } }, body, signal }
      return incident ? answer(api.POST('/v1/incidents/{case}/steps', about)) : answer(api.POST('/v1/subject-requests/{case}/steps', about))
    })
    if (!got) return
    typed.text = ''
    isMarked = false
    void changed()
  }
  async function search() {
    lead = (await looking.run(c.id, (_, signal) => answer(api.POST('/v1/subject-requests/{case}/search', { params: { path: { case: c.id } }, body: {}, signal })))) ?? null
    void changed()
  }
</script>

<dialog bind:this={dialog} onclose={close} aria-labelledby="case-title" class="office large">
  <h2 id="case-title">{c.id} · <bdi>{c.title}</bdi></h2>
  {#if c.edge_post}<p>{t('cases.edge_post', { name: c.edge_post })}</p>{/if}
  {#if c.claimant}
    <dl class="told">
      <dt>{t('column.names')}</dt><dd>{#each c.claimant.names as n, i (i)}<bdi class="line">{n.full}</bdi>{/each}</dd>
      {#if c.claimant.birth}<dt>{t('person.birth')}</dt><dd>{date(c.claimant.birth.date)}</dd>{/if}
      {#if c.claimant.documents?.length}<dt>{t('nav.documents')}</dt><dd>{c.claimant.documents.map((d) => d.number).join(', ')}</dd>{/if}
      <dt>{t('request.contact')}</dt><dd><bdi>{c.claimant.contact}</bdi></dd>
      <dt>{t('request.proof')}</dt><dd><bdi>{c.claimant.proof}</bdi></dd>
    </dl>
  {/if}
  <h3>{t('cases.steps')}</h3>
  <ol>
    {#each c.steps as s, i (i)}
      <li><strong>{t(`act.${s.act}`)}</strong> {#if s.reply}({t(`reply.${s.reply}`)}){/if} <bdi>{s.text}</bdi> <span class="note">{s.by_name ?? s.by}, {moment(s.at)}{s.entries?.length ? `, ${t('audit.entries', { n: s.entries.length })}` : ''}</span>
        {#if s.in_error}<Tag tone="warn">{t('cases.in_error')}</Tag>{/if}</li>
    {/each}
  </ol>
  {#if write && c.open}
    {#if c.claimant}
      <button type="button" aria-disabled={looking.busy} onclick={search}>{t('request.search')}</button>
      <Fault of={looking.problem} />
      {#if lead}
        <p role="status">{common('lead.title', { n: lead.candidates.length })}. {common('lead.notice')}</p>
        <ol class="cards wide">{#each lead.candidates as candidate (candidate.entry_id)}<li>{#if candidate.status !== 'active'}<p><Tag>{t(`status.${candidate.status}`)}</Tag></p>{/if}<Candidate {candidate} /></li>{/each}</ol>
      {/if}
    {/if}
    <Form {sending} go={t('cases.add')} submit={add} cancel={() => dialog.close()} label={t('cases.add')}>
      <Input label={t('cases.act')} at="/act" bind:value={act} options={acts.map((a) => [a, t(`act.${a}`)])} />
      {#if canTakeBack}<label class="check"><input type="checkbox" bind:checked={isMarked} /> {t('cases.in_error')}</label>{/if}
      {#if act === 'answered'}<Input label={t('cases.reply')} at="/reply" bind:value={reply} options={[['restricted', t('reply.restricted')], ['disclosed', t('reply.disclosed')]]} hint={t('cases.reply.hint')} />{/if}
      {#if act === 'extended'}<Input label={t('cases.due')} at="/due" type="date" bind:value={due} />{/if}
      <Input label={t('cases.text')} at="/text" rows={3} bind:value={typed.text} maxlength={4000} />
    </Form>
  {:else}<div class="does"><button type="button" class="main" onclick={() => dialog.close()}>{t('close')}</button></div>{/if}
</dialog>
