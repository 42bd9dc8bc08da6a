<!-- The button of one decision on a partner's item or a hit report, and the question that says what it costs. -->
<script lang="ts">
  import { Act, answer, api, Input, type Schemas, t } from '../../office/kit'
  import PostsToCall from '../../person/ending/PostsToCall.svelte'

  /** To the node, lifting a refusal is accepting the item. */
  type Props = { id: string; name: string; decision: Schemas['PartnerDecisionKind'] | 'lift'; version?: number; done: () => unknown }
  let { id, name, decision: choice, version, done }: Props = $props()
  const decision = $derived(choice === 'lift' ? 'accept' : choice)
  const label = $derived(t(`decide.${choice}`))
  let reference = $state('')
  const body = $derived({ id, decision, version, reference: reference.trim() || undefined })
</script>

<!-- A report that has changed meanwhile must be read again. -->
<Act {label} title="{label} · {name}" help={t(`decide.${decision}.help`)} cost={{ decide: { id, decision } }} {body} done={() => done()}
  failed={() => version && done()}
  send={({ header, signal }) => answer(api.POST('/v1/partner-decisions', { params: { header }, body, signal }))}>
  {#if decision === 'refuse'}<PostsToCall ahead />{/if}
  {#if decision === 'refuse' || decision === 'accept'}
    <Input label={t('decisions.reference')} at="/reference" bind:value={reference} maxlength={60} hint={t('decisions.reference.hint')}
      required />
  {/if}
</Act>
