<script lang="ts">
  import { readEnding } from '../facts'
  import Candidate from '../parts/Candidate.svelte'
  import Dangers from '../parts/Dangers.svelte'
  import Decision from '../parts/Decision.svelte'
  import Outcome from '../parts/Outcome.svelte'
  import Verdict from '../parts/Verdict.svelte'
  import { chooseAnswer } from '../referral'
  import { addRootClass } from '../rootclass'
  import { to } from '../route.svelte'
  import { advice, colon } from '../words.svelte'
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
  {#each traveller.documents ?? [] as found, i (i)}
    {@const isFirst = traveller.documents?.find((d) => d.report_id === found.report_id && d.kind !== 'near') === found}
    {@const verdict = isFirst && forms[found.report_id]}
    <div class="finding">
      <strong>{t('finding.title')}{colon()}{found.number}{found.number_to ? `–${found.number_to}` : ''}</strong>
      {#if !readEnding(forms[found.report_id]?.record)}<p>{advice(found.notice)}</p>{/if}
      {#if verdict}<Verdict form={verdict} onDocument />{/if}
    </div>
  {/each}
  {#if traveller.candidates.length}
    <ol class="cards">
      {#each traveller.candidates as candidate (candidate.entry_id)}
        <li><Candidate {candidate} verdict={forms[candidate.entry_id]} receipt={traveller.receipt} folded /></li>
      {/each}
    </ol>
    {#if traveller.truncated}<p>{t('lead.more')}</p>{/if}
    <p>{t('lead.notice')}</p>
  {/if}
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
