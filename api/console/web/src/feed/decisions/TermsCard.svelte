<!-- How this country acts on the list that a partner gives it. -->
<script lang="ts">
  import Facts from '../../upkeep/Facts.svelte'
  import { Act, Card, country, listed, t } from '../../office/kit'
  import { changePolicy, findTerms, isRestricting, type Policy } from '../policy'
  import TermsFields from './TermsFields.svelte'

  let { policy, partner, done }: { policy: Policy; partner: string; done: () => unknown } = $props()
  const terms = $derived(findTerms(partner, policy))
  const others = $derived(policy.terms?.filter((one) => one.partner !== partner) ?? [])
  let edited = $state(findTerms(''))
</script>

<Card title={t('terms.title')}>
  {#snippet aside()}
    <Act label={t('entry.edit')} title={t('terms.of', { name: country(partner) })} prepare={() => (edited = findTerms(partner, policy))}
      {...changePolicy(policy, { terms: isRestricting(edited) ? [edited, ...others] : others })} {done} failed={done}>
      <TermsFields bind:terms={edited} />
    </Act>
  {/snippet}
  <Facts of={[
    [t('terms.ask'), listed(terms.ask_first.map((action) => t(`action.${action}`))) || '–'],
    [t('terms.bureau'), terms.bureau || '–'],
    [t('terms.paused'), t(terms.paused ? 'yes' : 'no')],
  ]} />
</Card>
