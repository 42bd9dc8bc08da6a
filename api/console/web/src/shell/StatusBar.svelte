<script lang="ts">
  import type { Schemas } from '../lib/api'
  import { to } from './route.svelte'
  import { session } from '../account/session.svelte'
  import { chooseSound, wantsSound } from '../lib/sound'
  import { theme, type Theme } from '../ui/theme'
  import { traveller } from '../desk/traveller.svelte'
  import { advice, age, colon, country, t } from '../lib/words.svelte'
  import Languages from '../ui/Languages.svelte'

  let open = $state(false)
  let opener: HTMLElement
  let display = $state(theme())
  const me = $derived(session.me!)
  const stamp = $derived(me.stamp)
  const stale = $derived(stamp.age_ms + session.now - session.heard)
  const mayLackEntries = $derived(stamp.clock_doubt && stamp.clock_doubt.machine < stamp.clock_doubt.trusted)
  const specimen = $derived(me.country === 'UTO' || traveller.lead?.candidates.some((c) => c.specimen))
  const isWell = $derived(session.reachable && stamp.connected && stale < 60_000)
  const latePartners = $derived(stamp.partners?.filter((p) => p.late || p.quarantine) ?? [])
  const paused = $derived((traveller.lead?.stamp ?? stamp).paused)
  let height = $state(0)
  $effect(() => document.documentElement.style.setProperty('--header-height', `${height}px`))

  function wordAges(partners: NonNullable<Schemas['Stamp']['partners']>) {
    return t('lead.list') + colon() + partners.map((p) => `${country(p.origin)} ${age(p.age_ms + session.now - session.heard)}`).join(' · ')
  }
  function choose(to: Theme) {
    display = theme(to)
  }
  function close(e: KeyboardEvent) {
    if (e.key !== 'Escape') return
    open = false
    opener.focus()
  }
</script>

<header class="bar" class:open bind:offsetHeight={height}>
  <div class="who">
    <strong class="logo">{me.post || t('status.nopost')}</strong>
    <span>{me.name}</span>
    {#if isWell}<span class="good" aria-hidden="true" title={t('status.connected')}>●</span>{/if}
    {#if specimen}<span class="mark">{t('card.specimen')}</span>{/if}
  </div>
  <button class="quiet" bind:this={opener} aria-expanded={open} aria-controls="menu" onclick={() => (open = !open)}>
    <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M4 7h16M4 12h16M4 17h16" /></svg><span>{t('menu.open')}</span>
  </button>
  <p class="state" class:unseen={isWell} role="status" aria-label={t('status.label')}>
    {#if !session.reachable}
      {@const unsent = session.unsent ? colon() + t('status.unsent', { n: session.unsent }) : ''}
      <span class="bad">✕ {t('status.lost', { age: age(session.now - session.heard) })}{unsent}</span>
    {:else if !stamp.connected}
      <span class="warn">▲ {t('status.cut', { age: age(stale) })}</span>
    {:else}
      {isWell ? t('status.connected') : t('status.age', { age: age(stale) })}
    {/if}
  </p>
  <!-- An outage makes every list late, and is said once. -->
  {#if latePartners.length && session.reachable && stamp.connected}<p class="state warn">▲ {wordAges(latePartners)}</p>{/if}
  {#if paused?.length}<p class="state warn">▲ {t('status.paused', { countries: paused.map(country).join(', ') })}</p>{/if}
  {#if stamp.diverged}<p class="mark bad">✕ {t('status.diverged')}</p>{/if}
  {#if stamp.clock_doubt}
    {@const doubt = stamp.clock_doubt}
    <details class="mark" open={mayLackEntries}>
      <summary>{t('status.clock', { name: me.node_name ?? '' })}</summary>
      {advice(doubt.advice)} {advice(doubt.remedy)}
    </details>
  {/if}
  {#if stamp.provisional}<p class="mark">{t('status.provisional', { n: stamp.provisional })}</p>{/if}
  {#if open}
  <!-- svelte-ignore a11y_no_static_element_interactions -->
  <div id="menu" class="menu" onkeydown={close}>
    <p class="hint">
      {t('status.node', { name: me.node_name || stamp.node.slice(0, 8) })}{isWell ? ` · ${t('status.fresh')}` : ''}
      {#if stamp.partners?.length}<br />{wordAges(stamp.partners)}{/if}
    </p>
    <Languages />
    <fieldset class="choice">
      <legend>{t('menu.theme')}</legend>
      {#each ['auto', 'light', 'dark'] as const as one (one)}
        <button type="button" class="quiet" aria-pressed={display === one} onclick={() => choose(one)}>{t(`menu.theme.${one}`)}</button>
      {/each}
    </fieldset>
    <label class="check">
      <input type="checkbox" checked={wantsSound()} onchange={(e) => chooseSound(e.currentTarget.checked)} /> {t('menu.sound')}
    </label>
    <a class="button" href={to('guide')} onclick={() => (open = false)}>{t('menu.guide')}</a>
    {#if !me.provider}<a class="button" href={to('password')} onclick={() => (open = false)}>{t('menu.password')}</a>{/if}
    {#await import('../passkey/Item.svelte') then mine}<mine.default />{:catch}<!-- the link is down -->{/await}
    <button onclick={() => session.lock('chosen')}>{t('menu.lock')}</button>
    <button onclick={() => session.leave()}>{t('menu.leave')}</button>
  </div>
  {/if}
</header>
