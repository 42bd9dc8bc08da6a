<script lang="ts">
  import type { Schemas } from '../lib/api'
  import { colon, t } from '../lib/words.svelte'
  import { readEnding } from '../referral/facts'
  import DangerTags from './DangerTags.svelte'
  import { groupByPerson } from './outcome'
  import type { VerdictForm } from './verdict.svelte'
  import Warnings from './Warnings.svelte'

  // The dangers of all who pass the threshold, and a reported document. Those may begin below the first screen, and this must not.
  let { candidates, forms }: { candidates: Schemas['Candidate'][]; forms: Record<string, VerdictForm> } = $props()
  const persons = $derived(groupByPerson(candidates))
  const isUnverified = (form: VerdictForm) =>
    form.subject?.document && (form.status ?? 'possible') === 'possible' && !readEnding(form.record)
  const hasUnverified = $derived(Object.values(forms).some(isUnverified))
</script>

{#each persons as person, i (i)}
  {const open = $derived(person.filter((one) => one.threshold !== 'below' && forms[one.entry_id]?.status !== 'not_same_person'))}
  {const warrants = $derived(open.map((candidate) => ({ candidate, record: forms[candidate.entry_id]?.record })))}
  <Warnings {warrants} label={persons.length > 1 ? t('card.rank', { n: i + 1 }) + colon() : ''} part="dangers" />
{/each}
{#if persons.length && hasUnverified}<DangerTags dangers={[t('finding.unverified')]} />{/if}
