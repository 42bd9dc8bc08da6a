<script lang="ts">
  import Cards from '../lead/Cards.svelte'
  import Dangers from '../lead/Dangers.svelte'
  import Findings from '../lead/Findings.svelte'
  import Outcome from '../lead/Outcome.svelte'
  import Decision from '../referral/Decision.svelte'
  import { chooseAnswer } from '../referral/referral'
  import { Banner, to } from '../shell/kit'
  import { addRootClass } from '../ui/rootclass'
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
  $effect(() => (unsaid.length ? addRootClass('asks-verdict') : undefined))

  /** Passes every candidate and reported document that has no verdict to the second line. */
  function refer() {
    for (const form of unsaid.filter((form) => !form.sending)) {
      form.choose('possible')
      void form.give()
    }
  }
</script>

{#snippet dangers()}<Dangers candidates={traveller.candidates} {forms} />{/snippet}

<section class="lead" aria-labelledby="lead-title">
  <div class="searched">
    <p id="searched">
      <strong><bdi>{traveller.person.name || t('lead.nameless')}</bdi></strong>
      <span>{describePerson(traveller.person)}</span>
    </p>
  </div>
  {#if traveller.outcome === 'not_screened'}
    <Banner tone="warn" kind="not_screened">
      <h1 id="lead-title" tabindex="-1" {@attach (title) => title.focus()}>{t('manifest.tag.not_screened')}</h1>
      <p>{t('manifest.do.not_screened')}</p>
      {@render dangers()}
    </Banner>
    <Requests {traveller} />
  {:else if answer}
    <Decision {answer} lead={asLead(traveller)} children={dangers} />
  {:else}
    <Outcome lead={asLead(traveller)} children={dangers} />
  {/if}
  <Remarks {traveller} />
  <Cards candidates={traveller.candidates} {forms} truncated={traveller.truncated} receipt={traveller.receipt} />
  <Findings documents={traveller.documents} {forms} />
  <div class="go">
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
