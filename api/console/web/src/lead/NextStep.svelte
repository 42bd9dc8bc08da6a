<script lang="ts">
  import { type Snippet, tick } from 'svelte'
  import { session } from '../account/session.svelte'
  import { t, timeOfDay } from '../lib/words.svelte'
  import { guardUnread } from '../ui/unread.svelte'
  import { type Check, nameStop } from './check.svelte'

  // The bar below a result. Its main button is the one thing to do now, and it has none while a verdict waits to be saved.
  // leave goes on from this traveller. proceed is what to do first, once nothing is left to refer.
  type Step = { label: string; href?: string; onclick?: () => void }
  let { check, leave, proceed, children }: { check: Check; leave: Step; proceed?: Step; children?: Snippet } = $props()
  const stage = $derived(check.stage)
  const referLabel = $derived(check.outcome === 'unsettled' && session.may('verdicts.decide') ? 'lead.open' : 'lead.send')
  // The button stays in place while it sends, so that a second touch does not go on to the next traveller.
  let sending = $state(false)
  const done = $derived(stage === 'done' && !sending)
  /** One waiting referral for each stop that may be this traveller's. */
  const stops = $derived(check.earlier.filter((r, i, all) => all.findIndex((other) => nameStop(other) === nameStop(r)) === i))
  const unread = guardUnread(() => [check, done])

  /** Passes every candidate and reported document that has no verdict to the second line, and shows what the node says. */
  async function refer(earlierStop = '') {
    if (sending) return
    sending = true
    if (earlierStop) check.joinStop(earlierStop)
    const given = check.undecided.map((form) => {
      form.choose('possible')
      return form.give()
    })
    await tick()
    showAnswer()
    await Promise.all(given)
    sending = false
    await tick()
    showAnswer()
  }

  function showAnswer() {
    const answer = document.querySelector<HTMLElement>('.verdict .problem') ?? document.querySelector<HTMLElement>('.verdict .taken')
    // The ticket heads the screen, beside the warnings.
    if (answer?.matches('.taken') && check.ticket) scrollTo({ top: 0 })
    else answer?.scrollIntoView({ block: 'nearest' })
    answer?.focus({ preventScroll: true })
  }
</script>

{#snippet step({ label, href, onclick }: Step, look: Record<string, boolean>)}
  {#if href}<a class={['button', look]} {href} aria-disabled={unread.isActive} {onclick}>{label}</a>
  {:else}<button type="button" class={look} aria-disabled={unread.isActive} {onclick}>{label}</button>{/if}
{/snippet}

<div class="go" role="presentation" onclickcapture={unread.stopTap}>
  {@render children?.()}
  {#if stops.length}
    <fieldset class="same-traveller">
      <legend>{t('again.question')}</legend>
      <div class="row">
        {#each stops as stop (stop.id)}
          <button type="button" aria-disabled={unread.isActive} onclick={() => refer(nameStop(stop))}>
            {#await import('./Waiting.svelte').catch(() => null) then part}{#if part}<part.default referral={stop} />{/if}{/await}
            {t('again.same', { time: timeOfDay(stop.searched_at) })}{#if stop.ticket}<strong>№ {stop.ticket}</strong>{/if}
          </button>
        {/each}
      </div>
    </fieldset>
  {/if}
  <div class="row steps-on">
    {@render step(leave, { main: done && !proceed, quiet: stage === 'asking' || check.undecided.length > 0 })}
    {#if sending || check.undecided.length}
      <button type="button" class={{ main: stage !== 'choosing' }} aria-disabled={sending || unread.isActive} onclick={() => refer()}>
        {t(sending ? 'verdict.sending' : stops.length ? 'again.other' : referLabel)}
      </button>
    {:else if proceed && (done || stage === 'asking')}
      {@render step(proceed, { main: true })}
    {/if}
  </div>
</div>
