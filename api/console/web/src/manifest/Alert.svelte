<script lang="ts">
  import Cards from '../lead/Cards.svelte'
  import CheckBanner from '../lead/CheckBanner.svelte'
  import Dangers from '../lead/Dangers.svelte'
  import Findings from '../lead/Findings.svelte'
  import Namesakes from '../lead/Namesakes.svelte'
  import NextStep from '../lead/NextStep.svelte'
  import { isConcealed } from '../lead/outcome'
  import { Banner, to } from '../shell/kit'
  import type { Passenger } from './passenger.svelte'
  import Remarks from './Remarks.svelte'
  import { screening } from './screening.svelte'
  import { t } from './words'

  // One passenger's lead, shown as at the desk.
  let { passenger }: { passenger: Passenger } = $props()
  const { check, toDesk } = $derived(passenger)
  const { lead, verdicts: forms } = $derived(check)
  const candidates = $derived(lead.candidates.filter((c) => !isConcealed(c)))
  const following = $derived(screening.open[0])
  const proceed = $derived(passenger.isOpen ? toDesk : following && { ...following.toWork, label: t('lead.next') })
</script>

<section class="lead" aria-labelledby="lead-title">
  <div class="searched">
    <p id="searched"><strong><bdi>{passenger.name}</bdi></strong> <span>{passenger.papers}</span></p>
    {#if check.undecided.length}<a class="button quiet" href={toDesk.href} onclick={toDesk.onclick}>{t('manifest.desk.short')}</a>{/if}
  </div>
  {#if passenger.state === 'not_screened' && !passenger.atDesk}
    <Banner tone="warn" kind="not_screened">
      <h1 id="lead-title" tabindex="-1" {@attach (title) => title.focus()}>{t('manifest.state.not_screened')}</h1>
      <p>{t('manifest.do.not_screened')}</p>
      <Dangers {candidates} {forms} />
    </Banner>
  {:else}
    <CheckBanner {check} />
  {/if}
  <Remarks {passenger} />
  <Cards {candidates} {forms} truncated={lead.truncated} receipt={lead.receipt} />
  <Findings documents={lead.documents} {forms} />
  <Namesakes forms={lead.candidates.filter(isConcealed).flatMap((c) => forms[c.entry_id] ?? [])} />
  <NextStep {check} leave={{ label: t('manifest.back'), href: to('manifest') }} {proceed} />
</section>
