<!-- The sharing rules that hold for all partners, and those between this country's services. -->
<script lang="ts">
  import { readAdministrators } from '../upkeep/administrators'
  import { Card, colon, join, moment, Reading, Row, t } from '../office/kit'
  import { readOffices } from '../office/services'
  import OfficeWarnings from '../account/accounts/OfficeWarnings.svelte'
  import Caveat from './Caveat.svelte'
  import Grant from './Grant.svelte'
  import { describeRule, nameGroups, type Policy } from './policy'

  let { policy, done }: { policy: Policy; done: () => unknown } = $props()
  const administrators = readAdministrators()
  const offices = new Reading(readOffices)
  const known = $derived(offices.value?.services)
  // The doubts about services follow the rules.
  $effect(() => void (policy && offices.look()))
</script>

<OfficeWarnings warnings={offices.value?.warnings} />
<div class="halves">
  <Card title={t('policy.caveats')}>
    <p class="hint">{t('policy.caveats.help')}</p>
    <ul class="rows">
      {#each policy.caveats as was (was.caveat)}
        <Row title={was.caveat} note={t('policy.withheld') + colon() + nameGroups(was.withhold)}><Caveat {policy} {was} {done} /></Row>
      {/each}
    </ul>
    <div class="does"><Caveat {policy} {done} /></div>
  </Card>
  <Card title={t('policy.services')}>
    <p class="hint">{t('policy.services.help')}</p>
    <ul class="rows">
      {#each policy.services ?? [] as was, i (i)}
        <Row title={join(was.service || t('policy.others'), t('policy.of') + colon() + (was.of || t('policy.others')))}
          note={describeRule(was).map((fact) => fact.join(colon())).join('. ')}><Grant {policy} {was} {known} {done} /></Row>
      {/each}
    </ul>
    <div class="does"><Grant {policy} {known} {done} /></div>
  </Card>
</div>
{#await administrators then name}
  {#if policy.decided_at}<p class="hint">{t('policy.decided', { at: moment(policy.decided_at), by: name(policy.decided_by) })}</p>{/if}
{/await}
