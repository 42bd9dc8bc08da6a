<script lang="ts">
  import { answer, api, type Schemas } from '../../lib/api'
  import Cost from '../../office/Cost.svelte'
  import Ask from '../../office/parts/Ask.svelte'
  import Input from '../../office/parts/Input.svelte'
  import { Sending } from '../../office/send.svelte'
  import { t } from '../../office/words'
  import PostsToCall from '../../person/ending/PostsToCall.svelte'

  // The button of one decision on a partner's item or a hit report, and the question that says what it costs.
  type Props = {
    id: string
    name: string
    decision: Schemas['PartnerDecisionKind']
    version?: number
    done: () => unknown
  }
  let { id, name, decision, version, done }: Props = $props()
  const sending = new Sending()
  const label = $derived(t(`decide.${decision}`))
  let isAsking = $state(false)
  let reference = $state('')

  async function decide(): Promise<boolean> {
    const body = { id, decision, version, reference: reference.trim() || undefined }
    const written = await sending.run(body, (key, signal) =>
      answer(api.POST('/v1/partner-decisions', { params: { header: { 'Idempotency-Key': key } }, body, signal })))
    // A report that has changed meanwhile must be read again.
    if (written || version) done()
    return !!written
  }
</script>

<button type="button" class="quiet" aria-label="{label} · {name}" onclick={() => (isAsking = true)}>{label}</button>
{#if isAsking}
  <Ask title={name} go={label} {sending} submit={decide} close={() => (isAsking = false)}>
    <p>{t(`decide.${decision}.help`)}</p>
    <Cost change={{ decide: { id, decision } }} />
    {#if decision === 'refuse'}<PostsToCall ahead />{/if}
    {#if decision === 'refuse' || decision === 'accept'}
      <Input label={t('decisions.reference')} at="/reference" bind:value={reference} maxlength={60} hint={t('decisions.reference.hint')}
        required />
    {/if}
  </Ask>
{/if}
