<script lang="ts">
  import { untrack } from 'svelte'
  import { answer, api, Ask, Form, Input, keepTyped, knowPeople, moment, type Schemas, Sending, session, t, who } from '../office/kit'
  import NameAlerts from './NameAlerts.svelte'

  /** Two administrators make an entry alert on its name; each sees the expected false alerts before deciding. */
  let { entry, changed }: { entry: Schemas['Entry']; changed: () => unknown } = $props()
  const sending = new Sending()
  const override = $derived(entry.alert_override)
  const typed = keepTyped(untrack(() => `override/${entry.id}`), () => ({ reason: '' }))
  let open = $state(!!typed.reason)
  let withdrawing = $state(false)
  let impact = $state.raw<Schemas['Impact'] | null>(null)
  const seen = $derived(impact?.revision === entry.revision ? impact : null)
  /** The step that is open to whoever is signed in. */
  const step = $derived(!override ? 'propose' : override.state === 'proposed' && override.proposed_by !== session.me?.id ? 'approve' : null)
  $effect(() => {
    if (!override) return
    open = true
    void knowPeople()
  })

  async function look() {
    const body = { purpose: 'investigation' as const, reason: typed.reason.trim() }
    const params = { path: { entry: entry.id } }
    impact = (await sending.run([body, entry.revision], (_, signal) =>
      answer(api.POST('/v1/entries/{entry}/impact', { params, body, signal })))) ?? null
    // Somebody else changed the entry meanwhile.
    if (impact && !seen) await changed()
  }
  async function decide(body: Schemas['AlertOverrideInput']) {
    const got = await sending.run([entry.id, entry.revision, body], (key, signal) => answer(api.POST('/v1/entries/{entry}/alert-override', {
      params: { path: { entry: entry.id }, header: { 'If-Match': `"${entry.revision}"`, 'Idempotency-Key': key } }, body, signal,
    })))
    if (got) typed.reason = ''
    await changed()
    return !!got
  }
</script>

<details class="panel" bind:open>
  <summary>{t('override.title')}</summary>
  {#if open}
    <p>{t('override.help')}</p>
    {#if override?.proposed_by && override.proposed_at}
      <p>{t('override.proposed', { who: who(override.proposed_by), at: moment(override.proposed_at) })} <bdi>{override.reason}</bdi></p>
    {/if}
    {#if override?.approved_at}
      <p role="status">
        <strong>{t('override.approved', { at: moment(override.approved_at) })}</strong>
        {#if override.approved_by}{t('override.approver', { who: who(override.approved_by) })}{/if}
      </p>
    {:else if override}<p role="status"><strong>{t('override.waits')}</strong></p>{/if}
    {#if step && !withdrawing}
      <Form {sending} go={t(seen ? `override.${step}` : 'override.look')} label={t('override.title')}
        submit={() => (seen ? decide({ step, reason: typed.reason.trim() }) : look())}>
        <Input label={t('override.why')} at="/reason" bind:value={typed.reason} maxlength={500} hint={t('reason.hint')} />
        {#if seen}
          <NameAlerts impact={seen} />
          {#if !seen.indistinct}<p class="hint">{t('override.needless')}</p>{/if}
        {/if}
      </Form>
    {/if}
    {#if override}<button type="button" onclick={() => (withdrawing = true)}>{t('override.withdraw')}</button>{/if}
  {/if}
</details>
{#if withdrawing}
  <Ask title={t('override.withdraw')} go={t('override.withdraw')} {sending} reason={t('override.why')} hint={t('reason.hint')}
    submit={(why) => decide({ step: 'withdraw', reason: why })} close={() => (withdrawing = false)} />
{/if}
