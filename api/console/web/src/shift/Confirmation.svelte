<script lang="ts">
  import { untrack } from 'svelte'
  import type { Schemas } from '../api'
  import { readEnding, readFacts } from '../facts'
  import { nameSubject, wordInstruction } from '../instruction'
  import Decision from '../parts/Decision.svelte'
  import Photos from '../parts/Photos.svelte'
  import Verdict from '../parts/Verdict.svelte'
  import Warnings from '../parts/Warnings.svelte'
  import { createVerdict } from '../referral'
  import { to } from '../route.svelte'
  import { moment, wordBirths } from '../words.svelte'
  import Measures from './Measures.svelte'
  import { t } from './words'

  // Lets the officer confirm or decline a referral whose lead has left the screen.
  // It takes a verdict only on the revision that it was opened with. reopen shows the present one.
  let { referral, reopen }: { referral: Schemas['Referral']; reopen: () => void } = $props()
  const opened = untrack(() => referral)
  const form = createVerdict(opened.entry_id, !!opened.document, opened.receipt ?? '')
  form.joined = opened
  const shown = readFacts(opened)
  form.revision = shown?.revision
  // Each list brings a new receipt. The photo keeps the first one, or it would be fetched again each time.
  let receipt = $state(opened.receipt)
  $effect(() => {
    receipt ??= referral.receipt
  })
</script>

<p class="action">{t(referral.colleague ? 'notice.colleague' : 'notice.earlier')} · {moment(referral.searched_at)}</p>
{#if form.answer}<Decision answer={form.answer} />{:else}<h1>{wordInstruction(form.record ?? referral).heading}</h1>{/if}
<article class="card">
  <h2><bdi>{nameSubject(form.status === 'possible' ? opened : referral)}</bdi></h2>
  {#if shown?.births?.length}<p>{t('card.born', { dates: wordBirths(shown.births).join(' ; ') })}</p>{/if}
  <Warnings record={form.record} />
  {#if receipt && shown?.faces?.length && !readEnding(referral) && !form.isOutdated}
    <Photos entry={opened.entry_id} faces={shown.faces} {receipt} />
  {/if}
  {#if form.answer?.receipt}<p>{t('shift.compare')}</p>{/if}
  {#if form.answer || form.taken}<Verdict {form} onDocument={!!referral.document} compare={reopen} />{/if}
  {#if referral.instruction?.can_print}<Measures {referral} />{/if}
</article>
<a class="button" href={to('search')}>{t('shift.back')}</a>

<style>
  .card { margin: .5rem 0; padding-block: .3rem; }
  .card :global(figure) { max-width: max(10rem, 45%); }
</style>
