<!-- The reports on the traveller's documents, each with its verdict. -->
<script lang="ts">
  import type { Schemas } from '../lib/api'
  import { advice, colon, t } from '../lib/words.svelte'
  import { readEnding } from '../referral/facts'
  import type { VerdictForm } from './verdict.svelte'
  import Verdict from './Verdict.svelte'

  type Props = { documents?: Schemas['DocumentFinding'][]; forms: Record<string, VerdictForm>; titled?: boolean }
  let { documents = [], forms, titled = true }: Props = $props()
</script>

{#each documents as found, i (i)}
  {const isFirst = $derived(documents.find((d) => d.report_id === found.report_id && d.kind !== 'near') === found)}
  {const form = $derived(forms[found.report_id])}
  <div class="finding">
    <strong>
      {titled ? t('lead.title.document') + colon() : ''}{found.number}{found.number_to ? `–${found.number_to}` : ''}
      {#if found.specimen}({t('card.specimen')}){/if}
    </strong>
    {#if !readEnding(form?.record)}<p>{advice(found.notice)}</p>{/if}
    {#if isFirst && form}<Verdict {form} onDocument />{/if}
  </div>
{/each}
