<script lang="ts">
  import Cards from '../lead/Cards.svelte'
  import Dangers from '../lead/Dangers.svelte'
  import Decision from '../referral/Decision.svelte'
  import Findings from '../lead/Findings.svelte'
  import Outcome from '../lead/Outcome.svelte'
  import { chooseAnswer } from '../referral/referral'
  import { addRootClass } from '../ui/rootclass'
  import { to } from '../shell/route.svelte'
  import Remarks from './Remarks.svelte'
  import Requests from './Requests.svelte'
  import { screening } from './screening.svelte'
  import { asLead, describePerson, type Traveller } from './travellers'
  import { t } from './words'

  // One traveller's lead, shown as at the desk.
  let { traveller }: { traveller: Traveller } = $props()
  const forms = $derived(screening.getForms(traveller))
  const unsaid = $derived(traveller.outcome === 'refer' ? screening.listOpenForms(traveller) : [])
  const sending = $derived(unsaid.some((form) => form.sending))
  const following = $derived(screening.undecided.find((other) => other !== traveller))
  const answer = $derived(chooseAnswer(asLead(traveller), forms))
  let barHeight = $state(0)
  $effect(() => (unsaid.length ? addRootClass('asks-verdict') : undefined))

  /** Passes every candidate and reported document that has no verdict to the second line. */
  function refer() {
    for (const form of unsaid.filter((form) => !form.sending)) {
      form.choose('possible')
      void form.give()
    }
  }
</script>

<section class="lead" aria-labelledby="lead-title" style:--bar-height="{barHeight}px">
  <div class="searched">
    <p id="searched">
      <strong><bdi>{traveller.person.name || t('lead.nameless')}</bdi></strong>
      <span>{describePerson(traveller.person)}</span>
    </p>
  </div>
  {#if traveller.outcome === 'not_screened'}
    <div class="outcome not_screened">
      <div>
        <h1 id="lead-title" tabindex="-1" {@attach (title) => title.focus()}>{t('manifest.tag.not_screened')}</h1>
        <p>{t('manifest.do.not_screened')}</p>
      </div>
    </div>
    <Requests {traveller} />
  {:else if answer}
    <Decision {answer} lead={asLead(traveller)} />
  {:else}
    <Outcome lead={asLead(traveller)} />
  {/if}
  <Dangers candidates={traveller.candidates} {forms} />
  <Remarks {traveller} />
  <Cards candidates={traveller.candidates} {forms} truncated={traveller.truncated} receipt={traveller.receipt} />
  <Findings documents={traveller.documents} {forms} />
  <div class="go" bind:offsetHeight={barHeight}>
    <div class="row steps-on">
      <a class="button" href={to('manifest')}>{t('manifest.back')}</a>
      {#if unsaid.length}
        <button type="button" class="main" aria-disabled={sending} onclick={refer}>{t(sending ? 'verdict.sending' : 'lead.send')}</button>
      {:else if following}
        <a class="button" href={to('manifest', String(following.position))}>{t('manifest.following')}</a>
      {/if}
    </div>
  </div>
</section>
